using NetworkBackend.Agendas;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;

namespace NetworkBackend.Selections;

/// <summary>
/// Says which items of a list are meant. An item has to match every part, and any of its values; an empty part matches
/// all. <see cref="SelectionReader"/> reads it from a query.
/// </summary>
[GenerateSerializer, Immutable, Alias("selection")]
public sealed partial record Selection
{
    /// <summary>Selects everything.</summary>
    public static Selection All { get; } = new();

    /// <summary>The centres behind an item.</summary>
    [Id(0)]
    public ImmutableArray<OrganisationId> Centres { get; init; } = [];

    [Id(1)]
    public ImmutableArray<NetworkId> Networks { get; init; } = [];

    /// <summary>The regions of its centres, in any letter case.</summary>
    [Id(2)]
    public ImmutableArray<string> Regions { get; init; } = [];

    /// <summary>
    /// A place as people type it, within <see cref="Radius"/> of its centres. In the agenda: of where it happens.
    /// </summary>
    [Id(3)]
    public string? Place { get; init; }

    /// <summary>Keys of its recovery topics.</summary>
    [Id(4)]
    public ImmutableArray<string> Topics { get; init; } = [];

    /// <summary>Its tags, as they were typed.</summary>
    [Id(5)]
    public ImmutableArray<string> Tags { get; init; } = [];

    /// <summary>Kinds of the list, by their names in the API.</summary>
    [Id(6)]
    public ImmutableArray<string> Kinds { get; init; } = [];

    /// <summary>Words in its texts, as in the search.</summary>
    [Id(7)]
    public string? Words { get; init; }

    /// <summary>The start of the period, inclusive.</summary>
    [Id(8)]
    public DateTimeOffset? From { get; init; }

    /// <summary>The end of the period, exclusive.</summary>
    [Id(9)]
    public DateTimeOffset? To { get; init; }

    /// <summary>The language tag of the text to show. It leaves no item out.</summary>
    [Id(10)]
    public string? Language { get; init; }

    /// <summary>Only items that one of these member organisations stands behind.</summary>
    [Id(11)]
    public ImmutableArray<OrganisationId> Members { get; init; } = [];

    /// <summary>
    /// Counties as people type them. In the agenda: where it happens. Otherwise: where its centres are.
    /// </summary>
    [Id(15)]
    public ImmutableArray<string> Counties { get; init; } = [];

    /// <summary>Whom an offering or a material is for.</summary>
    [Id(16)]
    public ImmutableArray<ForWhom> ForWhom { get; init; } = [];

    /// <summary>How people usually take part, also on a date that is cancelled or full.</summary>
    [Id(17)]
    public ImmutableArray<WayToJoin> Ways { get; init; } = [];

    /// <summary>True for what people can join from home, false for what they can come to.</summary>
    [Id(18)]
    public bool? IsOnline { get; init; }

    /// <summary>True if feeds of the agenda also list offerings without times.</summary>
    [Id(19)]
    public bool WithAnyTime { get; init; }

    /// <summary>True if an empty feed file gets one item. It leaves no item out.</summary>
    [Id(20)]
    public bool WithPlaceholder { get; init; }

    /// <summary>True if news leaves out the announcements of activities.</summary>
    [Id(21)]
    public bool WithoutActivities { get; init; }

    /// <summary>The length of a period that begins at <see cref="From"/>, or else today. Only the agenda has it.</summary>
    [Id(22)]
    public int? Days { get; init; }

    /// <summary>Kilometres around <see cref="Place"/>; null for 60.</summary>
    [Id(23)]
    public int? Radius { get; init; }

    /// <summary>True if no item is left out.</summary>
    public bool IsAll => All.Equals(this with { Language = null, WithPlaceholder = false });

    /// <summary>True if items can enter and leave because a centre moves.</summary>
    public bool IsByLocation => Place is not null || !Regions.IsEmpty || !Counties.IsEmpty;

    /// <summary>True if the period ends before anything can be in it.</summary>
    public bool HasEmptyPeriod => From >= To;

    /// <summary>True if a time is within the period.</summary>
    public bool Covers(DateTimeOffset time) => !(time < From || time >= To);

    /// <summary>True if two names mean the same region.</summary>
    public static bool IsSameRegion(string? one, string other) =>
        other.Trim().Equals(one?.Trim(), StringComparison.OrdinalIgnoreCase);
}
