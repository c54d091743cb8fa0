using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>The texts of the list of tasks.</summary>
internal static class TaskWords
{
    extension(DeskWords words)
    {
        public string GetStarted => words[
            "Kom i gang, så folk finner dere", "Kom i gang, så folk finn dykk", "Get started, so people can find you"];
        public string GiveContact => words[
            "Skriv telefonnummer og adresse", "Skriv telefonnummer og adresse", "Enter your phone number and address"];
        public string GiveHours => words["Skriv når dere har åpent", "Skriv når de har ope", "Enter when you are open"];
        public string Waiting => words["Venter på deg", "Ventar på deg", "Tasks"];
        public string NothingWaits => words[
            "Ingenting venter på deg nå.", "Ingenting ventar på deg no.", "Nothing is waiting for you just now."];
        public string WeArrangeIt => words[
            "Ja, vi er med og arrangerer", "Ja, vi er med og arrangerer", "Yes, we will help organise"];
        public string SeeAcceptedUpdate => words["Se saken", "Sjå saka", "See the update"];
        public string SeeAcceptedActivity => words["Se aktiviteten", "Sjå aktiviteten", "See the activity"];
        public string GoodToKnow => words["Til orientering", "Til orientering", "For your information"];
        public string YouAreIn => words["Nettverk dere er med i", "Nettverk de er med i", "Networks that you are in"];
        public string FurtherTasksNotice(int count) => words[
            $"Når disse er gjort, kommer {count} til.",
            $"Når desse er gjorde, kjem {count} til.",
            $"When these are done, you will see {count} more."];
        public string CentresToCall(int count) => words[
            $"Sentre å ringe ({count})", $"Senter å ringje ({count})", $"Centres to call ({count})"];
        public string TellThemYourselves => words[
            "Disse får ikke e-post, eller har aldri logget inn. Ring dem, eller send en SMS.",
            "Desse får ikkje e-post, eller har aldri logga inn. Ring dei, eller send ein SMS.",
            "These centres get no e-mail, or have never signed in. Call or text them."];
        public string New => words["Ny", "Ny", "New"];
    }
}
