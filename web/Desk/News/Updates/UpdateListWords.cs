using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts of the list of updates.</summary>
internal static class UpdateListWords
{
    extension(DeskWords words)
    {
        public string Find => words["Finn en sak", "Finn ei sak", "Search updates"];
        public string SearchJointTextsToo => words[
            "Søk også i høringssvar og kronikker",
            "Søk òg i høyringssvar og kronikkar",
            "Search responses and op-eds too"];
        public string All => words["Alle", "Alle", "All"];
        public string Older => words["Eldre saker", "Eldre saker", "Show older updates"];
        public string NothingFound => words["Vi fant ingen saker.", "Vi fann ingen saker.", "No updates found."];
        public string FoundInEarlierVersion => words[
            "Funnet i en tidligere versjon", "Funne i ein tidlegare versjon", "Found in an earlier version"];
        public string NothingHere => words[
            "Det er ingen saker her nå.", "Det er ingen saker her no.", "No updates to show."];

        /// <summary>Before a time: when a deleted draft is erased.</summary>
        public string GoneOn => words["Borte for godt", "Borte for godt", "Will be erased on"];
        public string News => words["Saker", "Saker", "Updates"];

        /// <summary>The result for the address of another centre's update.</summary>
        public string OwnedByOtherCentreNotice(string centre) => words[
            $"Saken er til {centre}. Bare de kan endre den.",
            $"Saka er til {centre}. Berre dei kan endre ho.",
            $"This update belongs to {centre}, so only they can edit it."];

        public string LabelOf(UpdateStatus status) => status switch
        {
            UpdateStatus.Draft => words["Utkast", "Utkast", "Draft"],
            UpdateStatus.Planned => words["Planlagt", "Planlagt", "Scheduled"],
            UpdateStatus.Published => words["Publisert", "Publisert", "Published"],
            UpdateStatus.Emptied => words["Teksten er fjernet", "Teksten er fjerna", "Text removed"],
            UpdateStatus.Withdrawn => words["Trukket tilbake", "Trekt tilbake", "Withdrawn"],
            _ => words["Slettet", "Sletta", "Deleted"],
        };
    }
}
