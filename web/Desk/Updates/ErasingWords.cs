using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about erasing what was corrected.</summary>
internal static class ErasingWords
{
    extension(DeskWords words)
    {
        public string CorrectReason => words["Rett grunnen", "Rett grunnen", "Correct the reason"];
        public string EraseTexts => words["Slett tekstene", "Slett tekstane", "Erase the texts"];
        public string EraseEarlierVersions => words[
            "Slett tidligere versjoner", "Slett tidlegare versjonar", "Erase earlier versions"];
        public string CannotBeUndone => words[
            "Ingen kan hente dette fram igjen.", "Ingen kan hente dette fram att.", "Nobody can bring this back."];
        public string ErasedByCentre => words["Slettet av senteret.", "Sletta av senteret.", "Erased by the centre."];
        /// <summary>The checkbox beside the button that saves a change.</summary>
        public string EraseOld => words[
            "Slett også det som sto før, for godt",
            "Slett òg det som stod før, for godt",
            "Also erase what it said before, for good"];

        /// <summary>What that does to an item.</summary>
        public string EraseOldOfUpdate => words[
            "Uten dette kan alle fortsatt lese det som har vært publisert. Med dette blir tidligere tekster, bilder og filer i saken borte, også for dere.",
            "Utan dette kan alle framleis lese det som har vore publisert. Med dette blir tidlegare tekstar, bilde og filer i saka borte, òg for dykk.",
            "Without this, anyone can still read what was published. With it, the update’s earlier texts, pictures and files are gone, for you too."];

        /// <summary>What that does to minutes and notes.</summary>
        public string EraseOldOfText => words[
            "Da blir alle tidligere versjoner av denne teksten borte, også for dere, og ingen kan hente dem fram igjen.",
            "Då blir alle tidlegare versjonar av denne teksten borte, òg for dykk, og ingen kan hente dei fram att.",
            "All earlier versions of this text are then gone, for you too, and nobody can bring them back."];

        public string EarlierVersionsLead => words[
            "Alle kan lese tidligere versjoner av en sak som er publisert. Åpne en versjon for å ta den tilbake eller slette den.",
            "Alle kan lese tidlegare versjonar av ei sak som er publisert. Opne ein versjon for å ta han tilbake eller slette han.",
            "Anyone can read earlier versions of a published update. Open a version to restore or erase it."];
        public string PrivateVersionsLead => words[
            "Saken kommer fra en annen nettside, så tidligere versjoner er ikke offentlige. De er lagret her til dere sletter dem.",
            "Saka kjem frå ei anna nettside, så tidlegare versjonar er ikkje offentlege. Dei er lagra her til de slettar dei.",
            "This update comes from another website, so its earlier versions are not public. They are stored here until you erase them."];
        public string DraftsAreNotListed => words[
            "Utkast fra før saken ble publisert, vises ikke her, men søket finner dem.",
            "Utkast frå før saka vart publisert, blir ikkje viste her, men søket finn dei.",
            "Drafts from before the update was published are not shown here, but the search finds them."];
        public string ErasingAllVersionsMeans => words[
            "Alle tidligere tekster, utkast, bilder og filer i saken blir borte, også for dere. Den nyeste versjonen blir stående.",
            "Alle tidlegare tekstar, utkast, bilde og filer i saka blir borte, òg for dykk. Den nyaste versjonen blir ståande.",
            "All of the update’s earlier texts, drafts, pictures and files are erased, for you too. The newest version stays."];
        public string EraseAllVersions => words["Slett alle for godt", "Slett alle for godt", "Erase them all for good"];
        public string OthersAreAsked => words[
            "Sentrene som står bak saken, blir spurt på nytt. Navnene deres kommer tilbake når de sier ja.",
            "Sentera som står bak saka, blir spurde på nytt. Namna deira kjem tilbake når dei seier ja.",
            "The centres that stand behind the update are asked again. Their names return when they say yes."];
        public string EraseVersion => words[
            "Slett denne versjonen for godt", "Slett denne versjonen for godt", "Erase this version for good"];
        public string ErasingVersionMeans => words[
            "Sletter du versjonen, kan ingen lese denne teksten eller se bildet igjen, heller ikke dere.",
            "Slettar du versjonen, kan ingen lese denne teksten eller sjå bildet att, heller ikkje de.",
            "If you erase the version, nobody can read this text or see the picture again, not even you."];
        public string SameAsNow => words[
            "Saken har fortsatt denne teksten og dette bildet.",
            "Saka har framleis denne teksten og dette bildet.",
            "The update still has this text and this picture."];
    }
}
