using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The texts around the editor of a joint text.</summary>
internal static class LetterheadWords
{
    extension(DeskWords words)
    {
        public string AddedAutomatically => words[
            "Dette kommer øverst av seg selv:", "Dette kjem øvst av seg sjølv:", "This is added at the top for you:"];
        public string EditInWord => words[
            "Last ned teksten til Word", "Last ned teksten til Word", "Download this text for Word"];

        public string AlsoAddedAutomatically(JointTextKind kind) => kind == JointTextKind.OpEd
            ? words[
                "Det samme gjør navnene på dem som signerer.",
                "Det same gjer namna på dei som signerer.",
                "So are the names of those who sign."]
            : words[
                "Det samme gjør dato, kontaktperson og hvem som signerer.",
                "Det same gjer dato, kontaktperson og kven som signerer.",
                "So are the date, the contact person and the signatories."];
    }
}
