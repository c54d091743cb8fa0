using NetworkBackend.Generators;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>An entry of the desk's menu. Each is a property of its section, and found by type.</summary>
/// <param name="Order">Entries are in this order.</param>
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
    public string RelativePath { get; } = SelectPath(DeskLinks.Relative);

    /// <summary>What the help says about its pages.</summary>
    public required Func<DeskWords, ImmutableArray<HelpTopic>> HelpTopics { get; init; }

    /// <summary>True if it is in the menu's second part.</summary>
    public bool IsInMoreMenu { get; init; }

    /// <summary>Who sees it; by default everybody at a centre.</summary>
    public Func<DeskContext, bool> IsVisibleTo { get; init; } = at => at.IsCentre;

    [AllValues]
    private static partial IEnumerable<DeskMenuEntry> DiscoverEntries();
}
