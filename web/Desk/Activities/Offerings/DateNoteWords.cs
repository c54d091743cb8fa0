using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The texts about the public line of one date.</summary>
internal static class DateNoteWords
{
    extension(DeskWords words)
    {
        public string NoteOfDate => words["Beskjed denne dagen", "Beskjed denne dagen", "Note for this date"];
        public string NoteOfDateExample => words["Vi møtes på stasjonen", "Vi møtest på stasjonen", "We will meet at the station"];
        public string NoteOfDateIsPublic => words[
            "Alle ser den ved datoen, også i kalendere. Tøm feltet for å slette den.",
            "Alle ser han ved datoen, også i kalendrar. Tøm feltet for å slette han.",
            "Everyone can see it next to the date, including in calendars. Clear the field to erase it."];
        public string SaveNoteOfDate => words["Lagre beskjeden", "Lagre beskjeden", "Save note"];
        public string EraseNoteOfDate => words["Slett beskjeden", "Slett beskjeden", "Erase note"];
        public string NotesOfOtherDates => words["Beskjeder for andre dager", "Beskjedar for andre dagar", "Notes for other dates"];

        /// <summary>Names the cancellations and notes that new weekdays leave behind; null if there are none.</summary>
        public string? DescribeLostCancellationsAndNotes(IEnumerable<LostDate> dates, DateOnly today)
        {
            var lines =
                from date in dates
                where date.HasCancellationOrNote
                let day = NorwegianDates.FormatDateRange(date.Day, date.Day, words, today)
                select $"{day}: {(date.IsCancelled ? words.Cancelled : words.InQuotationMarks(date.Note!))}";
            var all = string.Join("; ", lines);
            return all.Length == 0 ? null : words[
                $"Dette blir ikke flyttet til de nye dagene: {all}. Gjelder det fortsatt, må du avlyse eller skrive beskjeden på nytt.",
                $"Dette blir ikkje flytta til dei nye dagane: {all}. Gjeld det framleis, må du avlyse eller skrive beskjeden på nytt.",
                $"These will not move to the new days: {all}. If they still apply, cancel the new date or write the note again."];
        }
    }
}
