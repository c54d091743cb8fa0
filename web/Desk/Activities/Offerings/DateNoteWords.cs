using NetworkBackend.Web.Desk.Words;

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
    }
}
