using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The texts for writing a section of a response.</summary>
internal static class SectionWords
{
    extension(DeskWords words)
    {
        public string WritesHereNow => words[
            "åpnet denne delen nettopp, og skriver kanskje.",
            "opna denne delen nettopp, og skriv kanskje.",
            "has just opened this section, and may be writing."];
        public string MoveOrDelete => words[
            "Flytt eller slett deler", "Flytt eller slett delar", "Move or delete sections"];
        public string MoveUp => words["Opp", "Opp", "Up"];
        public string MoveDown => words["Ned", "Ned", "Down"];
        public string Delete => words["Slett", "Slett", "Delete"];
        public string BringBack => words["Hent tilbake", "Hent tilbake", "Bring back"];
        public string SuggestChange => words["Foreslå endring", "Føreslå endring", "Suggest a change"];
        public string SuggestLead => words[
            "Skriv teksten slik du mener den bør være. Alle som er med, ser det du har endret.",
            "Skriv teksten slik du meiner han bør vere. Alle som er med, ser det du har endra.",
            "Write the text as you think it should be. Everybody who takes part sees what you have changed."];
        public string TextIfAccepted => words[
            "Slik blir teksten med dette forslaget:",
            "Slik blir teksten med dette forslaget:",
            "With this suggestion, the text will read:"];
        public string Collides => words[
            "Noen har endret dette stedet siden. Nå står det:",
            "Nokon har endra denne staden sidan. No står det:",
            "Someone has changed this passage since. It now says:"];
        public string RenewSuggestion => words["Foreslå på nytt", "Føreslå på nytt", "Suggest it again"];
        public string OnTheNewText => words[
            "Slik blir forslaget deres i den nye teksten:",
            "Slik blir forslaget dykkar i den nye teksten:",
            "This is your suggestion in the new text:"];
        public string RejectedSuggestion => words["Avvist forslag", "Avvist forslag", "Rejected suggestion"];
        public string AuthorCanRenew => words[
            "De som foreslo det, kan foreslå det på nytt i den nye teksten.",
            "Dei som føreslo det, kan føreslå det på nytt i den nye teksten.",
            "Those who suggested it can suggest it again in the new text."];
        public string Accept => words["Godta", "Godta", "Accept"];
        public string Reject => words["Avvis", "Avvis", "Reject"];
        public string Write => words["Skriv", "Skriv", "Write"];
        public string NothingChanged => words[
            "Du har ikke endret noe ennå.", "Du har ikkje endra noko enno.", "You have not changed anything yet."];
        public string Comment => words["Ny kommentar", "Ny kommentar", "New comment"];
        public string SendComment => words["Send kommentar", "Send kommentar", "Send the comment"];
        public string Reply => words["Svar", "Svar", "Reply"];
        public string Settle => words["Ferdig snakket", "Ferdig snakka", "Mark as settled"];
        public string Settled => words["Ferdig snakket.", "Ferdig snakka.", "Settled."];
    }
}
