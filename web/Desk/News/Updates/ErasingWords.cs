using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about erasing what was corrected.</summary>
internal static class ErasingWords
{
    extension(DeskWords words)
    {
        public string CorrectReason => words["Rett grunnen", "Rett grunnen", "Edit reason"];
        public string ReasonsOfPastDays => words[
            "Grunner for dager som er over", "Grunnar for dagar som er over", "Reasons given for past days"];
        public string EraseReasonOfDay => words["Slett grunnen", "Slett grunnen", "Erase reason"];
        public string EraseTexts => words["Slett tekstene", "Slett tekstane", "Erase all text"];
        public string EraseEarlierVersions => words[
            "Slett tidligere versjoner", "Slett tidlegare versjonar", "Erase earlier versions"];
        public string CannotBeUndone => words[
            "Ingen kan hente dette fram igjen.", "Ingen kan hente dette fram att.", "This cannot be undone."];
        public string StepIsFinal => words[
            "Dette kan ikke angres.",
            "Dette kan ikkje angrast.",
            "You cannot undo this."];
        public string WasRemovalRequested => words[
            "Har noen bedt om å bli fjernet?",
            "Har nokon bede om å bli fjerna?",
            "Has someone asked to be removed?"];
        public string ErasedByCentre => words["Slettet av senteret.", "Sletta av senteret.", "Erased by the centre."];
        /// <summary>The checkbox beside the button that saves a change.</summary>
        public string EraseOld => words[
            "Slett også det som sto før, for godt",
            "Slett òg det som stod før, for godt",
            "Permanently erase earlier versions"];

        /// <summary>Why editing is not always enough.</summary>
        public string EraseWhenAsked => words[
            "Slett for godt når noen ber om det. Ellers kan det komme tilbake fra en sikkerhetskopi.",
            "Slett for godt når nokon ber om det. Elles kan det kome tilbake frå ein tryggingskopi.",
            "Always erase when someone asks you to. Otherwise, restoring a backup could bring it back."];
        public string EditingHidesText => words[
            "Tekst, bilder og filer som dere tar ut her, er ikke lenger offentlige.",
            "Tekst, bilde og filer som de tek ut her, er ikkje lenger offentlege.",
            "Text, photos and files that you take out here are no longer public."];

        /// <summary>What the checkbox does to a published update.</summary>
        public string EraseOldOfUpdate => words[
            $"{words.EditingHidesText} Med krysset blir tidligere tekster, bilder og filer borte, også for dere.",
            $"{words.EditingHidesText} Med krysset blir tidlegare tekstar, bilde og filer borte, òg for dykk.",
            $"{words.EditingHidesText} Erasing removes earlier text, photos and files for you too."];

        /// <summary>What it does to minutes and notes.</summary>
        public string EraseOldOfText => words[
            "Da blir alle tidligere versjoner av denne teksten borte, også for dere, og ingen kan hente dem fram igjen.",
            "Då blir alle tidlegare versjonar av denne teksten borte, òg for dykk, og ingen kan hente dei fram att.",
            "All earlier versions of this text will be erased for everyone, including you. This cannot be undone."];

        /// <summary>What it does to an activity or a centre's profile.</summary>
        public string EraseOldWithPictures => words[
            "Da blir alle tidligere tekster og bilder borte herfra, også for dere.",
            "Då blir alle tidlegare tekstar og bilde borte herifrå, òg for dykk.",
            "All earlier text and photos will be erased from this item for everyone, including you."];

        /// <summary>Follows the success message of a form in which the checkbox was ticked.</summary>
        public string EarlierContentIsErased => words[
            "Det som sto før, er slettet for godt. Bilder som også brukes andre steder, blir stående der.",
            "Det som stod før, er sletta for godt. Bilde som òg er i bruk andre stader, blir ståande der.",
            "Earlier versions were permanently erased. Photos that are also used elsewhere stay there."];

        public string EarlierVersionsLead => words[
            "Tidligere versjoner er ikke offentlige. Dere og de som er invitert til saken, kan lese dem. Åpne en versjon for å ta den tilbake eller slette den.",
            "Tidlegare versjonar er ikkje offentlege. De og dei som er inviterte til saka, kan lese dei. Opne ein versjon for å ta han tilbake eller slette han.",
            "Earlier versions are not public. You and the organisations invited to this update can read them. Open a version to restore or erase it."];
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
