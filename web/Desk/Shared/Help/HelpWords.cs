using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Help;

/// <summary>The texts around the help.</summary>
internal static class HelpWords
{
    extension(DeskWords words)
    {
        public string Help => words["Hjelp", "Hjelp", "Help"];
        public string AllTopics => words["Se alle emner", "Sjå alle emne", "See all topics"];
        public string HelpLead => words[
            $"Hva vil du gjøre? Sidene som ikke står øverst, finner du under «{words.More}».",
            $"Kva vil du gjere? Sidene som ikkje står øvst, finn du under «{words.More}».",
            $"What would you like to do? If a page is not in the main menu, look under ‘{words.More}’."];
    }
}
