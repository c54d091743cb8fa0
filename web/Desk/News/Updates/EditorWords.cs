using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The titles of the panels and folds on the pages of an update.</summary>
internal static class EditorWords
{
    extension(DeskWords words)
    {
        public string PublishingPanel => words["Publisering", "Publisering", "Publishing"];
        public string PublishingTime => words["Dato og klokkeslett", "Dato og klokkeslett", "Date and time"];
        public string CaptionAndMore => words[
            "Bildetekst og flere valg", "Bildetekst og fleire val", "Caption and details"];
        public string AnswerPanel => words["Svaret deres", "Svaret dykkar", "Your answer"];
        public string UnansweredCountLabel(int count) => words[
            $"Har ikke svart ({count})", $"Har ikkje svart ({count})", $"Awaiting reply ({count})"];
    }
}
