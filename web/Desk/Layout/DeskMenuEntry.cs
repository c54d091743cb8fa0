using System.Collections.Immutable;
using NetworkBackend.Generators;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Layout;

/// <summary>An entry of the desk's menu. Each is a property of its section, and found by type.</summary>
/// <param name="Place">Entries are in this order.</param>
/// <param name="Address">Picks its address.</param>
/// <param name="Name">Its text.</param>
internal sealed partial record DeskMenuEntry(int Place, Func<DeskLinks, string> Address, Func<DeskContext, string> Name)
{
    public static ImmutableArray<DeskMenuEntry> All { get; } = [.. Found().OrderBy(it => it.Place)];

    /// <summary>The path, without that of the organisation.</summary>
    public string Path { get; } = Address(DeskLinks.Relative);

    /// <summary>What the help says about its pages.</summary>
    public required Func<DeskWords, ImmutableArray<HelpTopic>> Help { get; init; }

    /// <summary>True if it is in the menu's second part.</summary>
    public bool IsMore { get; init; }

    /// <summary>Who sees it; by default everybody at a centre.</summary>
    public Func<DeskContext, bool> IsFor { get; init; } = at => at.IsCentre;

    [AllValues]
    private static partial IEnumerable<DeskMenuEntry> Found();
}
