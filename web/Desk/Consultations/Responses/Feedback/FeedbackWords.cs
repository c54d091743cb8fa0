using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Feedback;

/// <summary>The texts for a round of feedback, and for the reply date.</summary>
internal static class FeedbackWords
{
    extension(DeskWords words)
    {
        public string ReplyBy => words["Svar innen", "Svar innan", "Reply by"];
        public string OptionalReplyBy => words[
            "Svar innen (valgfritt)",
            "Svar innan (valfritt)",
            "Reply by (optional)"];
        public string SetReplyDate => words["Sett en svarfrist", "Set ein svarfrist", "Set a reply date"];
        public string ChangeReplyDate => words["Endre svarfristen", "Endre svarfristen", "Change the reply date"];
        public string SaveReplyDate => words["Lagre svarfristen", "Lagre svarfristen", "Save reply date"];
        public string ReplyDateMeans => words[
            "De andre får denne datoen i oppgaver og påminnelser, men kan svare etter den også. Kommer fristen først, gjelder den.",
            "Dei andre får denne datoen i oppgåver og påminningar, men kan svare etter han òg. Kjem fristen først, gjeld han.",
            "Tasks and reminders use this date, unless the deadline is earlier. Late replies are still accepted."];
        public string EarlierDateIsAnnounced => words[
            "Gir du kortere tid, blir de som ikke har svart, spurt på nytt.",
            "Gir du kortare tid, blir dei som ikkje har svara, spurde på nytt.",
            "If you allow less time, those who have not replied will be asked again."];
        public string AnythingToChange => words[
            "Er det noe dere vil endre?",
            "Er det noko de vil endre?",
            "Anything to change?"];
        public string NothingToAdd => words["Ingenting å legge til", "Ingenting å leggje til", "Nothing to add"];
        public string YouHaveReplied => words[
            "Dere har svart på utkastet",
            "De har svara på utkastet",
            "You have replied to this draft"];
        public string WriteComment => words["Skriv en kommentar", "Skriv ein kommentar", "Write a comment"];
        public string NotSigningYet(string lead) => words[
            $"Dette er ikke en signatur. {lead} spør senere om dere står bak teksten.",
            $"Dette er ikkje ein signatur. {lead} spør seinare om de står bak teksten.",
            $"You are not signing yet. {lead} will ask for signatures later."];
        public string LeadAsksForFeedback(string lead) => words[
            $"{lead} ber om innspill til dette utkastet.",
            $"{lead} ber om innspel til dette utkastet.",
            $"{lead} would like your feedback on this draft."];
        public string ReplyCountLabel(int count, int all) => words[
            $"{count} av {all} har svart på utkastet",
            $"{count} av {all} har svara på utkastet",
            $"{count} of {all} {(count == 1 ? "has" : "have")} replied"];
        public string WhoHasReplied => words["Se hvem som har svart", "Sjå kven som har svara", "See who has replied"];
        public string OpenSuggestionsEndSignatures => words[
            "Noen forslag er ikke avgjort. Godtar dere ett senere, må alle signere på nytt.",
            "Nokre forslag er ikkje avgjorde. Godtek de eitt seinare, må alle signere på nytt.",
            "Some suggestions are still open. If you accept one later, everyone must sign again."];
        public string FeedbackFirstMeans => words[
            "De andre kan kommentere og foreslå endringer før noen signerer. Uten utkast skriver dere teksten sammen.",
            "Dei andre kan kommentere og føreslå endringar før nokon signerer. Utan utkast skriv de teksten saman.",
            "The others can comment and suggest changes before anyone signs. Without a draft, you write the text together."];

        public string DescribeReply(FeedbackReply reply) => reply switch
        {
            FeedbackReply.GaveFeedback => words["Har gitt innspill", "Har gitt innspel", "Gave feedback"],
            FeedbackReply.NothingToAdd => words.NothingToAdd,
            _ => words["Har ikke svart", "Har ikkje svara", "No reply yet"],
        };
    }
}
