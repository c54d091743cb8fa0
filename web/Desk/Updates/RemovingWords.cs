using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about deleted and withdrawn updates.</summary>
internal static class RemovingWords
{
    extension(DeskWords words)
    {
        /// <summary>Above a deleted draft; the day follows.</summary>
        public string GoesForGood => words[
            "Utkastet er slettet. Det blir borte for godt",
            "Utkastet er sletta. Det blir borte for godt",
            "The draft is deleted. It will be gone for good on"];
        public string Restore => words["Hent tilbake", "Hent tilbake", "Bring back"];
        public string EraseNow => words["Slett for godt", "Slett for godt", "Erase for good"];

        /// <summary>The checkbox of the form that deletes a draft.</summary>
        public string EraseAtOnce => words[
            "Slett for godt med en gang", "Slett for godt med ein gong", "Erase for good now"];
        public string ErasingDraftMeans => words[
            "Da kan ingen hente teksten eller bildet fram igjen, heller ikke dere.",
            "Då kan ingen hente teksten eller bildet fram att, heller ikkje de.",
            "Then nobody can bring back the text or the picture, not even you."];

        /// <summary>Above a withdrawn update; the day follows.</summary>
        public string TakenBackOn => words[
            "Saken ble trukket tilbake", "Saka vart trekt tilbake", "The update was withdrawn on"];
        public string CopyUpdate => words["Lag ny sak av denne", "Lag ny sak av denne", "Make a new update from this"];
        public string CopyingMeans => words[
            "Den nye saken blir et utkast med samme tekst og bilde.",
            "Den nye saka blir eit utkast med same tekst og bilde.",
            "The new update is a draft with the same text and picture."];
        public string EraseWithdrawn => words[
            "Slett teksten og bildet for godt",
            "Slett teksten og bildet for godt",
            "Erase the text and picture for good"];
        public string DeletedAsDraft => words[
            "Slettet før den ble publisert.", "Sletta før ho vart publisert.", "Deleted before it was published."];
        public string TakingBackMeans => words[
            "Saken forsvinner fra nettstedet, og de som følger nyhetene, får vite at den er trukket. Dere kan lage en ny sak av den etterpå.",
            "Saka forsvinn frå nettstaden, og dei som følgjer nyheitene, får vite at ho er trekt. De kan lage ei ny sak av den etterpå.",
            "The update disappears from the site, and those who follow the news are told that it is withdrawn. You can make a new one from it afterwards."];
        public string WhyTakenBack => words[
            "Hvorfor? Alle kan lese dette.", "Kvifor? Alle kan lese dette.", "Why? Anyone can read this."];
        public string EraseTextToo => words[
            "Slett også teksten og bildet for godt",
            "Slett òg teksten og bildet for godt",
            "Also erase the text and picture for good"];
        public string ErasingTextMeans => words[
            "Velg dette hvis det står noe om noen som ikke skulle stått der. Ingen kan hente det fram igjen.",
            "Vel dette om det står noko om nokon som ikkje skulle stått der. Ingen kan hente det fram att.",
            "Choose this if it says something about a person that should not be there. Nobody can bring it back."];
        public string DeletingMeans => words[
            "Utkastet blir liggende under Slettet i 30 dager. Så lenge kan dere hente det tilbake.",
            "Utkastet blir liggjande under Sletta i 30 dagar. Så lenge kan de hente det tilbake.",
            "The draft stays under Deleted for 30 days. Until then you can bring it back."];
    }
}
