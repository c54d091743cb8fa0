using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.CheckInLinks;

/// <summary>The texts about the door link, for organisers and for volunteers.</summary>
internal static class CheckInLinkWords
{
    extension(DeskWords words)
    {
        public string HelpAtTheDoor => words["Hjelp i døra", "Hjelp i døra", "Volunteers at the door"];
        public string DoorLinkMeans => words[
            "Gi en lenke til dem som tar imot folk. Med den ser de navnene, og krysser av hvem som har møtt. De ser ikke noe annet, og trenger ikke å logge inn.",
            "Gi ei lenke til dei som tek imot folk. Med lenka ser dei namna, og kryssar av kven som har møtt. Dei ser ikkje noko anna, og treng ikkje å logge inn.",
            "Volunteers can use a link to see names and check people in. They cannot see anything else and do not need to sign in."];
        public string MakeDoorLink => words["Lag en lenke", "Lag ei lenke", "Create link"];
        public string GiveDoorLink => words[
            "Gi lenken bare til dem som tar imot folk. Flere kan bruke den samtidig. Navnene kommer tre timer før aktiviteten.",
            "Gi lenka berre til dei som tek imot folk. Fleire kan bruke ho samtidig. Namna kjem tre timar før aktiviteten.",
            "Only share this link with the volunteers at the door. More than one person can use it at a time. Names appear three hours before the activity starts."];
        public string DoorLinkWaits => words[
            "Den virker igjen når aktiviteten får ny dato.",
            "Ho verkar igjen når aktiviteten får ny dato.",
            "The link will work again once the activity has been rescheduled."];
        public string ReplaceDoorLink => words[
            "Lag en ny, så den gamle ikke virker",
            "Lag ei ny, så den gamle ikkje verkar",
            "Replace link"];
        public string WithdrawDoorLink => words["Trekk tilbake lenken", "Trekk tilbake lenka", "Revoke link"];
        public string TickOffHere => words[
            "Her krysser du av dem som kommer.",
            "Her kryssar du av dei som kjem.",
            "Check people in here as they arrive."];
        public string OpenTheList => words["Åpne lista", "Opne lista", "Open list"];
        public string ListComesLater => words[
            "Lista kommer her tre timer før aktiviteten begynner.",
            "Lista kjem her tre timar før aktiviteten byrjar.",
            "The list will appear here three hours before the activity starts."];
        public string AskWhoGaveTheLink => words[
            "Spør den som ga deg lenken. Du kan ikke legge til noen selv.",
            "Spør den som gav deg lenka. Du kan ikkje leggje til nokon sjølv.",
            "You cannot add people here. Ask whoever gave you the link."];
        public string TakingBack => words["Angrer", "Angrar", "Undoing"];
        public string DoorLinkEnded => words[
            "Lenken virker ikke lenger", "Lenka verkar ikkje lenger", "This link no longer works"];
        public string AskForNewDoorLink => words[
            "Spør den som ga deg den, om en ny.",
            "Spør den som gav deg ho, om ei ny.",
            "Ask the person who gave it to you for a new one."];

        /// <summary>The last day on which the link works.</summary>
        public string DoorLinkValidUntil(string day) => words[
            $"Den virker til og med {day}.", $"Ho verkar til og med {day}.", $"The link is valid until the end of {day}."];

        public string ArrivedCountText(int arrived, int all) => words[
            $"{arrived} av {all} har møtt", $"{arrived} av {all} har møtt", $"{arrived} of {all} arrived"];
    }
}
