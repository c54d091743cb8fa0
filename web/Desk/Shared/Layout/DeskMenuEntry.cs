using NetworkBackend.Generators;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>The parts of the desk's menu.</summary>
internal enum MenuPart
{
    /// <summary>What staff use every day.</summary>
    Main,

    /// <summary>What they use now and then. The menu leaves it out, and the page of an entry links to it.</summary>
    More,

    /// <summary>What is about the person who is signed in.</summary>
    Account,
}

/// <summary>An entry of the desk's menu. Each is a property of its section, and found by type.</summary>
/// <param name="SelectPath">Picks its address.</param>
/// <param name="GetLabel">Its text.</param>
internal sealed partial record DeskMenuEntry(
    int Order,
    Func<DeskLinks, string> SelectPath,
    Func<DeskContext, string> GetLabel
)
{
    public static ImmutableArray<DeskMenuEntry> All { get; } = [.. DiscoverEntries().OrderBy(it => it.Order)];

    /// <summary>The path, without that of the organisation.</summary>
    public string RelativePath { get; } = SelectPath(DeskLinks.RelativeToHome);

    /// <summary>What the help says about its pages. Without topics, the entry with the path above has them.</summary>
    public Func<DeskWords, ImmutableArray<HelpTopic>> HelpTopics { get; init; } = _ => [];

    public MenuPart Part { get; init; }

    /// <summary>The entries of <see cref="MenuPart.More"/> that its page links to, and that count as its pages.</summary>
    public ImmutableArray<DeskMenuEntry> Subpages { get; init; } = [];

    /// <summary>Only the main part shows icons.</summary>
    public DeskIcon Icon { get; init; }

    /// <summary>Who sees it; by default everybody at a centre.</summary>
    public Func<DeskContext, bool> IsVisibleTo { get; init; } = at => at.IsCentre;

    public static IEnumerable<DeskMenuEntry> VisibleIn(MenuPart part, DeskContext at) =>
        All.Where(it => it.Part == part && it.IsVisibleTo(at));

    /// <summary>The entries that a page belongs to, the closest first.</summary>
    public static IEnumerable<DeskMenuEntry> EntriesContainingPage(DeskContext at, string path) =>
        All.Where(it => it.IsVisibleTo(at) && path.StartsWith(it.SelectPath(at.Links), StringComparison.Ordinal))
            .OrderByDescending(it => it.RelativePath.Length);

    [AllValues]
    private static partial IEnumerable<DeskMenuEntry> DiscoverEntries();
}
