using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The texts for writing a section of a response.</summary>
internal static class SectionWords
{
    extension(DeskWords words)
    {
        public string EditWholeText => words["Endre hele teksten", "Endre heile teksten", "Edit the whole text"];
        public string EditWholeSection => words["Endre hele delen", "Endre heile delen", "Edit the whole section"];
        public string NothingWrittenYet => words[
            "Her står det ikke noe ennå.",
            "Her står det ikkje noko enno.",
            "Nothing has been written here yet."];
        public string TextAndVersions => words["Tekst og versjoner", "Tekst og versjonar", "Text and versions"];
        public string SuggestLead => words[
            "Skriv teksten slik du mener den bør være. Hvert avsnitt du endrer, blir et eget forslag som alle kan se.",
            "Skriv teksten slik du meiner han bør vere. Kvart avsnitt du endrar, blir eit eige forslag som alle kan sjå.",
            "Edit the text as you would like it to read. Each paragraph you change becomes a suggestion that everyone can see."];
        public string SendSuggestions => words["Send forslagene", "Send forslaga", "Send suggestions"];
        public string Suggests => words["foreslår", "føreslår", "suggests"];
        public string NotInTextUntilAccepted(string lead) => words[
            $"Dette er ikke en del av teksten før {lead} godtar det.",
            $"Dette er ikkje ein del av teksten før {lead} godtek det.",
            $"This will only become part of the text if {lead} accepts it."];
        public string AcceptingAsksAgain => words[
            "Godtar du, må alle svare på nytt.",
            "Godtek du, må alle svare på nytt.",
            "If you accept, everyone will need to confirm their answer."];
        public string OptionalReason => words[
            "Begrunnelse, hvis du vil",
            "Grunngiving, om du vil",
            "Reason (optional)"];
        public string NoReasonGiven => words["Ingen begrunnelse.", "Inga grunngiving.", "No reason given."];
        public string RejectSuggestion => words["Avvis forslaget", "Avvis forslaget", "Reject suggestion"];
        public string ReplyOrResolve => words["Svar eller avslutt", "Svar eller avslutt", "Reply or resolve"];
        public string YourReply => words["Svaret ditt", "Svaret ditt", "Your reply"];
        public string Settled => words["Ferdig snakket.", "Ferdig snakka.", "Resolved."];
        public string ReplyReopens => words[
            "Et svar åpner samtalen igjen.",
            "Eit svar opnar samtalen att.",
            "A reply will reopen this thread."];
        public string EraseCommentLabel(string time) => words[
            $"Slett kommentaren fra {time}",
            $"Slett kommentaren frå {time}",
            $"Erase comment from {time}"];
        public string WritesHereNow => words[
            "åpnet denne delen nettopp, og skriver kanskje.",
            "opna denne delen nettopp, og skriv kanskje.",
            "opened this section recently and may be editing it."];
        public string MoveOrDelete => words[
            "Flytt eller slett deler", "Flytt eller slett delar", "Move or delete sections"];
        public string MoveUp => words["Opp", "Opp", "Move up"];
        public string MoveDown => words["Ned", "Ned", "Move down"];
        public string Delete => words["Slett", "Slett", "Delete"];
        public string BringBack => words["Hent tilbake", "Hent tilbake", "Restore"];
        public string SuggestChange => words["Foreslå endring", "Føreslå endring", "Suggest a change"];
        public string Accept => words["Godta", "Godta", "Accept"];
        public string Reject => words["Avvis", "Avvis", "Reject"];
        public string AnsweredWhileYouWrote => words[
            "Ikke lagret ennå. Noen har svart mens du skrev, og må svare på nytt hvis du lagrer.",
            "Ikkje lagra enno. Nokon har svara medan du skreiv, og må svare på nytt om du lagrar.",
            "Not saved yet. Someone answered while you were writing, and will need to answer again if you save."];
        public string NothingChanged => words[
            "Du har ikke endret noe ennå.", "Du har ikkje endra noko enno.", "You have not changed anything yet."];
        public string Comment => words["Ny kommentar", "Ny kommentar", "Add a comment"];
        public string SendComment => words["Send kommentar", "Send kommentar", "Comment"];
        public string Reply => words["Svar", "Svar", "Reply"];
        public string Settle => words["Ferdig snakket", "Ferdig snakka", "Resolve"];
    }
}
