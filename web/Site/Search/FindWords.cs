using NetworkBackend.Search;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Search;

/// <summary>The texts of the search page.</summary>
internal static class FindWords
{
    extension(SiteWords words)
    {
        public string SearchFor => words[
            "Søk etter et sted, en aktivitet eller et ord",
            "Søk etter ein stad, ein aktivitet eller eit ord",
            "Search for a place, activity or topic"];
        public string OpenNow => words["Åpent nå", "Ope no", "Open now"];
        public string HitsOn => words["treff på", "treff på", "found for"];
        public string MoreThan => words["Flere enn", "Fleire enn", "More than"];
        public string HitsFor => words["Dette ga treff:", "Dette gav treff:", "Try one of these:"];
        public string NothingFound => words["Ingen treff på", "Ingen treff på", "Nothing found for"];
        public string TryInstead => words[
            "Prøv færre eller andre ord, eller gå til:",
            "Prøv færre eller andre ord, eller gå til:",
            "Try different words, or go to:"];
        public string MoreResults => words["Flere treff", "Fleire treff", "More results"];

        public string LabelOf(ThingKind kind) => kind switch
        {
            ThingKind.Update => words["Nyhet", "Nyheit", "News"],
            ThingKind.Centre => words["Senter", "Senter", "Centre"],
            ThingKind.Network => words["Nettverk", "Nettverk", "Network"],
            ThingKind.Activity => words["Aktivitet", "Aktivitet", "Activity"],
            ThingKind.Offering => words["Tilbud", "Tilbod", "Offering"],
            ThingKind.Page => words["Side", "Side", "Page"],
            _ => words["Høring", "Høyring", "Consultation"],
        };
    }
}
