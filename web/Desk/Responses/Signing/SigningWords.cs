using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Signing;

/// <summary>The texts for answering whether a party signs a joint text.</summary>
internal static class SigningWords
{
    extension(DeskWords words)
    {
        public string OurAnswer => words["Hva sier dere?", "Kva seier de?", "What do you say?"];
        public string ChangedSinceYouTyped => words[
            "Teksten er endret siden du fylte ut svaret. Les den igjen før du svarer.",
            "Teksten er endra sidan du fylte ut svaret. Les han att før du svarer.",
            "The text has changed since you filled in this answer. Read it again before you answer."];
        public string ChangedSinceYouAnswered => words[
            "Dette er endret siden dere svarte",
            "Dette er endra sidan de svara",
            "What has changed since you answered"];
        public string DoesPartySign(string party) => words[
            $"Står {party} bak teksten?",
            $"Står {party} bak teksten?",
            $"Does {party} stand behind the text?"];
        public string AnswerYes => words["Ja", "Ja", "Yes"];
        public string AnswerWithReservation => words[
            "Ja, med et forbehold",
            "Ja, med eit atterhald",
            "Yes, with a reservation"];
        public string AnswerNo => words["Nei", "Nei", "No"];
        public string ReservationOrReason => words[
            "Forbeholdet, eller hvorfor dere sier nei",
            "Atterhaldet, eller kvifor de seier nei",
            "Your reservation, or why you say no"];
        public string WhatALetterShows => words[
            "Navnet på organisasjonen, svaret og det dere skriver her, blir offentlig sammen med teksten. "
            + "Svarer dere ikke, blir dere ikke nevnt.",
            "Namnet på organisasjonen, svaret og det de skriv her, blir offentleg saman med teksten. "
            + "Svarer de ikkje, blir de ikkje nemnde.",
            "Your organisation’s name, your answer and what you write here become public with the text. "
            + "If you do not answer, you are not named."];
        public string WordlessNoIsPrinted => words[
            "Et nei uten ord står som «Signerer ikke».",
            "Eit nei utan ord står som «Signerer ikkje».",
            "A no without words appears as ‘Does not sign’."];
        public string WordlessNoAbstains => words[
            "Er dere uenige, må dere skrive hvorfor. Et nei uten ord står som «Avstår», under «Uten standpunkt».",
            "Er de usamde, må de skrive kvifor. Eit nei utan ord står som «Avstår», under «Utan standpunkt».",
            "If you disagree, say why. A no without words appears as ‘Abstains’, under ‘Without a position’."];
        public string NoIsLeftOutBelowQuorum => words[
            "Mangler noen av signaturene dere ble enige om, nevner teksten bare dem som sa ja.",
            "Manglar nokre av signaturane de vart samde om, nemner teksten berre dei som sa ja.",
            "If the agreed signatures are not reached, the text names only those who said yes."];
        public string WhatAnOpEdShows => words[
            "Sier dere ja, blir navnet på organisasjonen og forbeholdet offentlig sammen med kronikken. Et nei "
            + "ser bare de som er med.",
            "Seier de ja, blir namnet på organisasjonen og atterhaldet offentleg saman med kronikken. Eit nei ser"
            + " berre dei som er med.",
            "If you say yes, your organisation’s name and any reservation become public with the op-ed. Only "
            + "those who take part see a no."];
        public string ExceptWholeSections => words[
            "Forbehold om hele deler",
            "Atterhald om heile delar",
            "Except whole sections"];
        public string NotBehind => words["Vi står ikke bak:", "Vi står ikkje bak:", "We do not stand behind:"];
        public string GiveAnswer => words["Gi svar", "Gi svar", "Give our answer"];
    }
}
