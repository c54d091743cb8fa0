using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>The texts for settling, explaining and following suggestions.</summary>
internal static class SuggestionWords
{
    extension(DeskWords words)
    {
        public string SendingAnswer => words["Sender …", "Sender …", "Sending …"];
        public string AnswerIsUnconfirmed => words[
            "Vi fikk ikke svar fra serveren, og vet ikke om dette ble lagret. Trykk en gang til. Det blir ikke gjort to ganger.",
            "Vi fekk ikkje svar frå serveren, og veit ikkje om dette vart lagra. Trykk ein gong til. Det blir ikkje gjort to gonger.",
            "The server did not respond, so this may not have been saved. Try again: it will not be done twice."];
        public string CurrentPassage => words["Nå står det", "No står det", "Current text"];
        public string ResultingText => words["Slik blir teksten", "Slik blir teksten", "How the text will read"];
        public string ChangedSinceSuggestion(string name) => words[
            $"Endret etter at {name} skrev forslaget:",
            $"Endra etter at {name} skreiv forslaget:",
            $"Changed since {name} wrote the suggestion:"];
        public string WordingIsCurrentText => words[
            "Dette er teksten slik den er nå. Skriv inn det du godtar, eller tøm feltet for å fjerne avsnittet.",
            "Dette er teksten slik han er no. Skriv inn det du godtek, eller tøm feltet for å fjerne avsnittet.",
            "This is the current text. Edit it to include what you accept, or clear it to remove the paragraph."];
        public string WordingIsAdded => words[
            "Alt som står i feltet, blir satt inn på stedet du velger.",
            "Alt som står i feltet, blir sett inn på staden du vel.",
            "Everything in this box will be added at the place you choose."];
        public string WhereToPlace => words["Hvor skal det stå?", "Kvar skal det stå?", "Where should it go?"];
        public string ChoosePlaceInText => words["Velg sted", "Vel stad", "Choose a place"];
        public string AtStartOfText => words["Først i teksten", "Først i teksten", "At the start"];
        public string AfterParagraph(string opening) => words[
            $"Etter «{opening}»",
            $"Etter «{opening}»",
            $"After ‘{opening}’"];
        public string PlaceIsMissing => words[
            "Velg hvor i teksten det skal stå, og godta på nytt.",
            "Vel kvar i teksten det skal stå, og godta på nytt.",
            "Choose where it should go, then accept again."];
        public string DecisionIsStale => words[
            "Teksten ble endret mens du leste, så forslaget er ikke godtatt. Se på det igjen. Har du skrevet noe, er det tatt vare på.",
            "Teksten vart endra medan du las, så forslaget er ikkje godteke. Sjå på det igjen. Har du skrive noko, er det teke vare på.",
            "The text changed while you were reading, so the suggestion was not accepted. Review it again. Anything you typed has been kept."];
        public string BackToSuggestion => words["Gå til forslaget", "Gå til forslaget", "Go to the suggestion"];
        public string EditExplanation => words["Endre begrunnelsen", "Endre grunngivinga", "Edit your reason"];
        public string YourExplanation => words["Begrunnelsen deres", "Grunngivinga dykkar", "Your reason"];
        public string SaveExplanation => words["Lagre begrunnelsen", "Lagre grunngivinga", "Save reason"];
        public string WhoReadsExplanation => words[
            "Alle som er med, kan lese den. Den kommer ikke med i den ferdige teksten.",
            "Alle som er med, kan lese henne. Ho kjem ikkje med i den ferdige teksten.",
            "Everyone invited can read it. It will not appear in the final text."];
        public string WithdrawSuggestion => words["Trekk forslaget", "Trekk forslaget", "Withdraw"];
        public string YourSuggestions => words["Forslagene deres", "Forslaga dykkar", "Your suggestions"];
        public string SeeWhichSuggestions => words[
            "Se hvordan det gikk med hvert forslag",
            "Sjå korleis det gjekk med kvart forslag",
            "See what happened to each suggestion"];
        public string ButChangedSince => words[", men endret siden", ", men endra sidan", ", but changed since"];
        public string AcceptedAs => words["Det ble godtatt slik:", "Det vart godteke slik:", "It was accepted as:"];
        public string ReasonForRejecting => words["Svaret dere fikk", "Svaret de fekk", "Their reply"];
        public string NoLongerInText => words[
            "Teksten er ikke lenger slik.",
            "Teksten er ikkje lenger slik.",
            "The text no longer reads this way."];
        public string SuggestionIsErased(string day) => words[
            $"Forslaget fra {day} kan ikke vises, fordi tekst er slettet.",
            $"Forslaget frå {day} kan ikkje visast, fordi tekst er sletta.",
            $"The suggestion from {day} cannot be shown because text has been erased."];
        public string CannotBeChecked => words[
            "Vi kan ikke sjekke om det fortsatt står i teksten. Se etter selv.",
            "Vi kan ikkje sjekke om det framleis står i teksten. Sjå etter sjølv.",
            "We cannot check whether it is still in the text. Please check for yourself."];
        public string CheckSuggestionsBeforeSigning => words[
            "Se på disse forslagene fra dere før dere svarer:",
            "Sjå på desse forslaga frå dykk før de svarer:",
            "Check these suggestions of yours before you answer:"];
        public string Reword => words["Skriv om", "Skriv om", "Reword"];
        public string WordingHasSuggestion => words[
            "Dette er teksten med forslaget. Behold det du godtar.",
            "Dette er teksten med forslaget. Behald det du godtek.",
            "This is the text with the suggested change. Keep what you accept."];

        public string DescribeSuggestionOutcome(AmendmentView amendment) => amendment switch
        {
            { State: AmendmentState.Open } => words["Ikke avgjort", "Ikkje avgjort", "Not decided"],
            { IsReworded: true } => words[
                "Godtatt med annen ordlyd", "Godteke med annan ordlyd", "Accepted with other wording"],
            { State: AmendmentState.Accepted } => words["Godtatt", "Godteke", "Accepted"],
            { IsWithdrawn: true } => words["Trukket", "Trekt", "Withdrawn"],
            { Reason: null } => words["Falt bort", "Falle bort", "Lapsed"],
            _ => words["Avvist", "Avvist", "Rejected"],
        };

        public string DescribeConflict(ConflictCause cause) => cause switch
        {
            ConflictCause.MissingParagraph => words[
                "Teksten som forslaget hører til, er fjernet eller endret.",
                "Teksten som forslaget høyrer til, er fjerna eller endra.",
                "The text that this suggestion belongs to has been removed or changed."],
            ConflictCause.SimilarParagraphs => words[
                "Det er uklart hvilket avsnitt forslaget gjelder, fordi noen avsnitt ligner på hverandre.",
                "Det er uklart kva for avsnitt forslaget gjeld, fordi nokre avsnitt liknar på kvarandre.",
                "It is unclear which paragraph this is for, because some paragraphs look alike."],
            ConflictCause.MovedPassage => words[
                "Tekst som forslaget gjelder, er flyttet eller fjernet siden.",
                "Tekst som forslaget gjeld, er flytta eller fjerna sidan.",
                "Text that this suggestion affects has since been moved or removed."],
            ConflictCause.RepeatedSentence => words[
                "En setning i forslaget står allerede i teksten.",
                "Ei setning i forslaget står alt i teksten.",
                "One of the suggested sentences is already in the text."],
            ConflictCause.ListIntroduction => words[
                "Listen eller innledningen til den er endret siden. Se om de fortsatt passer sammen.",
                "Lista eller innleiinga til henne er endra sidan. Sjå om dei framleis passar saman.",
                "The list or its introduction has changed since. Check that they still fit together."],
            ConflictCause.ErasedBase => words[
                "Versjonen som forslaget gjaldt, er slettet. Bare de nye ordene kan vises. Hører de hjemme i en setning, må de skrives inn i selve teksten.",
                "Versjonen som forslaget galdt, er sletta. Berre dei nye orda kan visast. Høyrer dei heime i ei setning, må dei skrivast inn i sjølve teksten.",
                "The version that this was written for has been erased, so only the new words can be shown. If they belong within a sentence, they must be typed into the text itself."],
            _ => words[
                "Dette stedet er endret etter at forslaget ble skrevet.",
                "Denne staden er endra etter at forslaget vart skrive.",
                "This passage has changed since the suggestion was written."],
        };
    }
}
