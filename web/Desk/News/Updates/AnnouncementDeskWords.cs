using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about the announcement of an activity or a joint text.</summary>
internal static class AnnouncementDeskWords
{
    extension(DeskWords words)
    {
        public string NewsAboutActivity => words[
            "Nyheten om aktiviteten", "Nyheita om aktiviteten", "Announcement of this activity"];
        public string NewsAboutJointText => words[
            "Nyheten om teksten",
            "Nyheita om teksten",
            "Announcement of this text"];
        public string PublishAnnouncement => words[
            "Publiser nyheten",
            "Publiser nyheita",
            "Publish announcement"];
        public string AnnouncementIsDraft => words[
            "Nyheten om teksten er ikke publisert. Publiserer dere den, står dere som avsender.",
            "Nyheita om teksten er ikkje publisert. Publiserer de ho, står de som avsendar.",
            "The announcement has not been published. Once published, it will appear under your name."];
        public string EraseAnnouncement => words[
            "Slett nyheten for godt", "Slett nyheita for godt", "Erase announcement permanently"];
        public string AnnouncementErased => words[
            "Avsenderen har slettet nyheten.",
            "Avsendaren har sletta nyheita.",
            "The publisher has erased the announcement."];

        public string OnlyAnnouncementNotice(Announced source) => source.Activity is not null
            ? words[
                "Dette er bare nyheten om en aktivitet. Endre eller avlys selve aktiviteten, så følger nyheten med.",
                "Dette er berre nyheita om ein aktivitet. Endre eller avlys sjølve aktiviteten, så følgjer nyheita med.",
                "This is only the announcement of an activity. Edit or cancel the activity itself, and the announcement will update to match."]
            : words[
                "Dette er bare nyheten om en felles tekst. Skal noe i teksten slettes, må det gjøres der.",
                "Dette er berre nyheita om ein felles tekst. Skal noko i teksten slettast, må det gjerast der.",
                "This is only the announcement of a joint text. To erase any of its content, open the text itself."];

        public string GoToSourceLabel(Announced source) => source.Activity is not null
            ? words["Gå til aktiviteten", "Gå til aktiviteten", "Go to the activity"]
            : words["Gå til teksten", "Gå til teksten", "Go to the text"];

        public string AnnouncementErasureExplanation(Announced source) => source.Activity is not null
            ? words[
                "Dette avlyser ikke aktiviteten, og siden dens blir stående. Senere endringer kommer ikke i nyhetene.",
                "Dette avlyser ikkje aktiviteten, og sida hans blir ståande. Seinare endringar kjem ikkje i nyheitene.",
                "This will not cancel the activity or remove its page. Future changes will not be announced."]
            : words[
                "Dette sletter ikke selve teksten. Den og fila blir stående på nettstedet.",
                "Dette slettar ikkje sjølve teksten. Han og fila blir ståande på nettstaden.",
                "This will not erase the text itself. The text and its file will stay on the site."];
    }
}
