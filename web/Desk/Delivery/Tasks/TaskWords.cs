using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>The texts of the list of tasks.</summary>
internal static class TaskWords
{
    extension(DeskWords words)
    {
        public string GetStarted => words[
            "Kom i gang, så folk finner dere", "Kom i gang, så folk finn dykk", "Help people find you"];
        public string GiveContact => words[
            "Skriv telefonnummer og adresse", "Skriv telefonnummer og adresse", "Add your phone number and address"];
        public string GiveProgramme => words["Legg inn ukeprogrammet", "Legg inn vekeprogrammet", "Add your weekly programme"];
        public string GiveHours => words["Skriv når dere har åpent", "Skriv når de har ope", "Add your opening hours"];
        public string Waiting => words["Venter på deg", "Ventar på deg", "Tasks"];
        public string NothingWaits => words[
            "Ingenting venter på deg nå.", "Ingenting ventar på deg no.", "You are all caught up."];
        public string WeArrangeIt => words[
            "Ja, vi er med og arrangerer", "Ja, vi er med og arrangerer", "Co-organise"];
        public string SeeAcceptedUpdate => words["Se saken", "Sjå saka", "View update"];
        public string SeeAcceptedActivity => words["Se aktiviteten", "Sjå aktiviteten", "View activity"];
        public string GoodToKnow => words["Til orientering", "Til orientering", "Good to know"];
        public string YouAreIn => words["Nettverk dere er med i", "Nettverk de er med i", "Your networks"];
        public string FurtherTasksNotice(int count) => words[
            $"Når disse er gjort, kommer {count} til.",
            $"Når desse er gjorde, kjem {count} til.",
            $"Complete these tasks to see {count} more."];
        public string CentresToCall => words["Sentre å ringe", "Senter å ringje", "Centres to call"];
        public string TellThemYourselves => words[
            "Disse får ikke e-post, eller har aldri logget inn. Ring dem, eller send en SMS.",
            "Desse får ikkje e-post, eller har aldri logga inn. Ring dei, eller send ein SMS.",
            "These centres do not receive e-mail notifications or have never signed in. Call or text them."];
        public string New => words["Ny", "Ny", "New"];
    }
}
