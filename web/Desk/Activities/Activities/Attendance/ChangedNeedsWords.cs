using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The texts about a participant's changed note or answers.</summary>
internal static class ChangedNeedsWords
{
    extension(DeskWords words)
    {
        public string NeedsHaveChanged => words[
            "Nye opplysninger etter påmeldingen",
            "Nye opplysningar etter påmeldinga",
            "Updated since signing up"];

        public string NeedsWereRemoved => words[
            "Har tatt bort det som sto der.",
            "Har teke bort det som stod der.",
            "They have removed their note and answers."];

        public string NeedsAreRead => words["Jeg har lest det", "Eg har lese det", "Mark as read"];

        public string NeedsChangedAgain => words[
            "Opplysningene er endret igjen siden du åpnet lista. Les det som står nå.",
            "Opplysningane er endra igjen sidan du opna lista. Les det som står no.",
            "These details have changed again since you opened the list. Please read the current ones."];
    }
}
