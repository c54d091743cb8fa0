using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about erasing what was corrected.</summary>
internal static class ErasingWords
{
    extension(DeskWords words)
    {
        public string CorrectReason => words["Rett grunnen", "Rett grunnen", "Edit reason"];
        public string EraseTexts => words["Slett tekstene", "Slett tekstane", "Erase all text"];
        public string EraseEarlierVersions => words[
            "Slett tidligere versjoner", "Slett tidlegare versjonar", "Erase earlier versions"];
        public string CannotBeUndone => words[
            "Ingen kan hente dette fram igjen.", "Ingen kan hente dette fram att.", "This cannot be undone."];
        public string ErasedByCentre => words["Slettet av senteret.", "Sletta av senteret.", "Erased by the centre."];
        /// <summary>The checkbox beside the button that saves a change.</summary>
        public string EraseOld => words[
            "Slett også det som sto før, for godt",
            "Slett òg det som stod før, for godt",
            "Permanently erase earlier versions"];

        /// <summary>What that does to an item.</summary>
        public string EraseOldOfUpdate => words[
            "Uten dette kan alle fortsatt lese det som har vært publisert. Med dette blir tidligere tekster, bilder og filer i saken borte, også for dere.",
            "Utan dette kan alle framleis lese det som har vore publisert. Med dette blir tidlegare tekstar, bilde og filer i saka borte, òg for dykk.",
            "Otherwise, anyone can still read what was published before. Erasing removes the earlier text, photos and files for everyone, including you."];

        /// <summary>What that does to minutes and notes.</summary>
        public string EraseOldOfText => words[
            "Da blir alle tidligere versjoner av denne teksten borte, også for dere, og ingen kan hente dem fram igjen.",
            "Då blir alle tidlegare versjonar av denne teksten borte, òg for dykk, og ingen kan hente dei fram att.",
            "All earlier versions of this text will be erased for everyone, including you. This cannot be undone."];

        public string EarlierVersionsLead => words[
            "Alle kan lese tidligere versjoner av en sak som er publisert. Åpne en versjon for å ta den tilbake eller slette den.",
            "Alle kan lese tidlegare versjonar av ei sak som er publisert. Opne ein versjon for å ta han tilbake eller slette han.",
            "Anyone can read earlier versions of a published update. Open a version to restore or erase it."];
        public string PrivateVersionsLead => words[
            "Saken kommer fra en annen nettside, så tidligere versjoner er ikke offentlige. De er lagret her til dere sletter dem.",
            "Saka kjem frå ei anna nettside, så tidlegare versjonar er ikkje offentlege. Dei er lagra her til de slettar dei.",
            "This update was imported from another website, so its earlier versions are not public. They are stored here until you erase them."];
        public string DraftsAreNotListed => words[
            "Utkast fra før saken ble publisert, vises ikke her, men søket finner dem.",
            "Utkast frå før saka vart publisert, blir ikkje viste her, men søket finn dei.",
            "Pre-publication drafts are not listed here, but you can find them by searching."];
        public string ErasingAllVersionsMeans => words[
            "Alle tidligere tekster, utkast, bilder og filer i saken blir borte, også for dere. Den nyeste versjonen blir stående.",
            "Alle tidlegare tekstar, utkast, bilde og filer i saka blir borte, òg for dykk. Den nyaste versjonen blir ståande.",
            "All earlier text, drafts, photos and files will be erased for everyone, including you. The current version will be kept."];
        public string EraseAllVersions => words["Slett alle for godt", "Slett alle for godt", "Erase all permanently"];
        public string OthersAreAsked => words[
            "Sentrene som står bak saken, blir spurt på nytt. Navnene deres kommer tilbake når de sier ja.",
            "Sentera som står bak saka, blir spurde på nytt. Namna deira kjem tilbake når dei seier ja.",
            "Co-publishers will be invited again, and their names will reappear when they accept."];
        public string EraseVersion => words[
            "Slett denne versjonen for godt", "Slett denne versjonen for godt", "Erase this version permanently"];
        public string ErasingVersionMeans => words[
            "Sletter du versjonen, kan ingen lese denne teksten eller se bildet igjen, heller ikke dere.",
            "Slettar du versjonen, kan ingen lese denne teksten eller sjå bildet att, heller ikkje de.",
            "If you erase this version, no one, including you, will be able to see its text or photo again."];
        public string SameAsNow => words[
            "Saken har fortsatt denne teksten og dette bildet.",
            "Saka har framleis denne teksten og dette bildet.",
            "This version has the same text and photo as the current one."];
    }
}
