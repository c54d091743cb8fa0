using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about the announcement of an activity.</summary>
internal static class AnnouncementDeskWords
{
    extension(DeskWords words)
    {
        public string NewsAboutActivity => words[
            "Nyheten om aktiviteten", "Nyheita om aktiviteten", "The news about the activity"];
        public string OnlyAnnounces => words[
            "Dette er bare nyheten om en aktivitet. Endre eller avlys selve aktiviteten, så følger nyheten med.",
            "Dette er berre nyheita om ein aktivitet. Endre eller avlys sjølve aktiviteten, så følgjer nyheita med.",
            "This is only the news about an activity. Change or cancel the activity itself, and the news follows."];
        public string GoToAnnounced => words["Gå til aktiviteten", "Gå til aktiviteten", "Go to the activity"];
        public string EraseAnnouncement => words[
            "Slett nyheten for godt", "Slett nyheita for godt", "Erase the news for good"];
        public string ErasingAnnouncementMeans => words[
            "Dette avlyser ikke aktiviteten, og siden dens blir stående. Senere endringer kommer ikke i nyhetene.",
            "Dette avlyser ikkje aktiviteten, og sida hans blir ståande. Seinare endringar kjem ikkje i nyheitene.",
            "This does not cancel the activity, and its page stays. Later changes will not be in the news."];
        public string AnnouncementErased => words[
            "Arrangøren har slettet nyheten.", "Arrangøren har sletta nyheita.", "The organiser has erased the news."];
    }
}
