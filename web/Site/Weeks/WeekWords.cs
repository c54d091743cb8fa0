using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Weeks;

/// <summary>The texts of a centre's week.</summary>
internal static class WeekWords
{
    extension(SiteWords words)
    {
        public string TheWeek => words["Uka", "Veka", "This week"];
        public string WeekToShareOrPrint => words["Uka, til å dele eller skrive ut", "Veka, til å dele eller skrive ut", "This week, to share or print"];
        public string AboutThisCentre => words["Om senteret", "Om senteret", "About the centre"];
        public string JustComeUnlessStated => words[
            "Bare kom, hvis det ikke står noe annet.", "Berre kom, om det ikkje står noko anna.", "Just drop in, unless it says otherwise."];
        public string ShareLabel => words["Del", "Del", "Share"];
        public string PrintLabel => words["Skriv ut", "Skriv ut", "Print"];
        public string CopyThisText => words[
            "Kopier teksten, og lim den inn der du vil dele den",
            "Kopier teksten, og lim han inn der du vil dele han",
            "Copy this text and paste it where you want to share it"];
        public string TextIsCopied => words[
            "Kopiert. Lim inn der du vil dele det.", "Kopiert. Lim inn der du vil dele det.", "Copied. Paste it where you want to share it."];
        public string PreviousWeekLabel => words["Forrige uke", "Førre veke", "Previous week"];
        public string NextWeekLabel => words["Neste uke", "Neste veke", "Next week"];
        public string WeekIsOver => words["Denne uka er over.", "Denne veka er over.", "This week is over."];
        public string SeeCurrentWeek => words["Se hva som skjer nå", "Sjå kva som skjer no", "See what’s on now"];
        public string TodayTag => words["I dag", "I dag", "Today"];
        public string WhereWeAre => words["Her er vi", "Her er vi", "Find us"];
        public string OpenLabel => words["Åpent", "Ope", "Open"];
        public string SeeChanges => words["Se endringer", "Sjå endringar", "See changes"];
        public string QrCodeLabel => words["QR-kode", "QR-kode", "QR code"];
        public string ChangesLabel => words["Endringer", "Endringar", "Changes"];
        public string GoesAheadLabel => words["Går likevel", "Går likevel", "Going ahead"];
        public string HelpOnPaper => words[
            "Noen å snakke med, hele døgnet: 116 123. Fare for liv: 113.",
            "Nokon å snakke med, heile døgnet: 116 123. Fare for liv: 113.",
            "Someone to talk to, day and night: 116 123. Emergency: 113."];

        public string NextTimeIs(string day) => words[$"Neste gang er {day}", $"Neste gong er {day}", $"Next on {day}"];

        public string PrintedFrom(string day, string address) => words[
            $"Skrevet ut {day} fra {address}", $"Skrive ut {day} frå {address}", $"Printed on {day} from {address}"];
    }
}
