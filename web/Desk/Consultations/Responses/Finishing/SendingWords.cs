using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Finishing;

/// <summary>The texts about a finished file that waits to be sent.</summary>
internal static class SendingWords
{
    extension(DeskWords words)
    {
        public string FileWaits => words[
            "Teksten er ferdig, men ikke offentlig ennå.",
            "Teksten er ferdig, men ikkje offentleg enno.",
            "Finalised, but not yet published"];

        public string SendingPublishes => words[
            "Da blir teksten offentlig på nettstedet, og kan ikke rettes mer.",
            "Då blir teksten offentleg på nettstaden, og kan ikkje rettast meir.",
            "It will then be published on the site and can no longer be edited."];

        public string OpeningAgainMeans => words[
            "Fant dere en feil, eller vil flere svare? Åpner dere teksten igjen, må dere lage en ny fil. Svarene står til dere retter noe.",
            "Fann de ein feil, eller vil fleire svare? Opnar de teksten att, må de lage ei ny fil. Svara står til de rettar noko.",
            "To fix a mistake or collect more signatures, reopen the text. You will need to generate a new file. Existing answers remain valid unless you edit the text."];

        public string HeadingIsInFile => words[
            "Tittel, mottaker og saksnummer står i den ferdige fila. Teksten må åpnes igjen før dere kan rette dem.",
            "Tittel, mottakar og saksnummer står i den ferdige fila. Teksten må opnast att før de kan rette dei.",
            "The final file contains the title, recipient and reference. Reopen the text to edit them."];

        public string FileMayHaveOldTime => words[
            "Høringen er flyttet, så fila kan ha den gamle tiden. Er den ikke sendt, kan dere åpne teksten igjen og lage en ny.",
            "Høyringa er flytt, så fila kan ha den gamle tida. Er ho ikkje send, kan de opne teksten att og lage ei ny.",
            "The hearing was rescheduled, so the file may show the old time. If you have not sent it, reopen the text and generate a new file."];

        public string OpenTextAgain => words[
            "Åpne teksten igjen",
            "Opne teksten att",
            "Reopen text"];

        public string ErasingDiscardsFile => words[
            "Sletter dere noe nå, forsvinner den ferdige fila også. Har dere sendt den, så si fra om det først.",
            "Slettar de noko no, forsvinn den ferdige fila òg. Har de sendt ho, så sei frå om det først.",
            "If you erase anything now, the final file will be discarded too. If you have already sent it, mark it as sent first."];

        public string AskLeadToReopen(string lead) => words[
            $"{lead} skal sende fila. Vil dere svare, endre noe eller trekke dere? Be {lead} åpne teksten igjen.",
            $"{lead} skal sende fila. Vil de svare, endre noko eller trekkje dykk? Be {lead} opne teksten att.",
            $"{lead} is about to send the file. If you want to sign, decline, suggest a change or withdraw, ask them to reopen the text."];
    }
}
