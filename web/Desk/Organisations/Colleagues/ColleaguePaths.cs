using NetworkBackend.Persons;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>The addresses of an organisation's people.</summary>
internal static class ColleaguePaths
{
    extension(DeskLinks links)
    {
        public string Colleagues => $"{links.HomePath}/kolleger";

        public ColleagueLinks Colleague(PersonId id) => new($"{links.Colleagues}/{id}");
    }
}

/// <summary>The form that changes a colleague, and the pages below it.</summary>
internal sealed record ColleagueLinks(string Path) : DeskAddress(Path)
{
    public static ColleagueLinks Route { get; } = DeskLinks.Routes.Colleague(new PersonId("{id}"));

    public string RemovalQuestionPath => $"{Path}/fjern";

    public string SignOutEverywherePath => $"{Path}/logg-ut-overalt";

    public string AfterSignOutEverywherePath => $"{Path}/logget-ut";
}
