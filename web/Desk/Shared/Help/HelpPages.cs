using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Help;

/// <summary>The manual for staff: a part for each entry of the menu that they see.</summary>
internal sealed class HelpPages(PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
        [new("helpPage", "GET", DeskLinks.Routes.Help, Role.Reader, (it, _) => renderer.RenderDeskPage<HelpPage>(it.Context))];

    /// <summary>The address of the part about a page.</summary>
    /// <param name="at">The context of the page.</param>
    /// <param name="here">Its path, or that of the menu's entry that it belongs to.</param>
    public static string HelpUrlFor(DeskContext at, string here)
    {
        var entry = DeskMenuEntry
            .EntriesContainingPage(at, here)
            .FirstOrDefault(it => !it.HelpTopics(at.Words).IsEmpty);
        return $"{at.Links.Help}{(entry is null ? "" : $"#{AnchorIdOf(entry)}")}";
    }

    /// <summary>The id of an entry's part on the page.</summary>
    public static string AnchorIdOf(DeskMenuEntry entry) =>
        entry.RelativePath.Length == 0 ? "oppgaver" : entry.RelativePath[1..].Replace('/', '-');

    /// <summary>The id of a topic of that part, counted from 0.</summary>
    public static string AnchorIdOf(DeskMenuEntry entry, int topic) => $"{AnchorIdOf(entry)}-{topic + 1}";
}
