using NetworkBackend.Agendas;
using NetworkBackend.Networks;

namespace NetworkBackend.Search;

/// <summary>The type of a search result.</summary>
public enum ThingKind
{
    Update,

    Centre,

    Network,

    Activity,

    /// <summary>A public consultation.</summary>
    Consultation,

    /// <summary>An offering: a group, drop-in or course.</summary>
    Offering,

    /// <summary>A static page of the site.</summary>
    Page,
}

/// <summary>A cursor in search results.</summary>
/// <param name="Tier">The relevance; 0 is the best.</param>
/// <param name="Number">The position among results of equal relevance.</param>
[GenerateSerializer, Immutable, Alias("search-cursor")]
public sealed partial record SearchCursor(int Tier, long Number);

/// <summary>A search result.</summary>
/// <param name="Kind">Its type.</param>
/// <param name="Date">
/// The publication of an update, the start of an activity, or the deadline of a consultation; null for other types.
/// </param>
/// <param name="Language">The language of the best matching text; null if unknown.</param>
/// <param name="Title">Its title or name in that language.</param>
/// <param name="Snippet">
/// Plain text around the matches, or the beginning of the text; empty if there is no text.
/// </param>
/// <param name="Centres">The centres that publish it.</param>
/// <param name="Networks">The networks that it belongs to.</param>
/// <param name="Topics">Its recovery topics.</param>
/// <param name="Place">Its cursor.</param>
[GenerateSerializer, Immutable, Alias("found-thing")]
public sealed partial record FoundThing(
    ThingKind Kind,
    string Id,
    DateTimeOffset? Date,
    string? Language,
    MarkedText Title,
    MarkedText Snippet,
    ImmutableArray<OrganisationId> Centres,
    ImmutableArray<NetworkId> Networks,
    ImmutableArray<string> Topics,
    SearchCursor Place
)
{
    /// <summary>The member organisations that stand behind it.</summary>
    [Id(0)]
    public ImmutableArray<OrganisationId> Members { get; init; } = [];

    /// <summary>The remaining days of an activity, also for its announcement; empty if all are on.</summary>
    [Id(1)]
    public ImmutableArray<Occurrence> Days { get; init; } = [];

    /// <summary>The period of an activity that has no exact times, e.g. <c>2022-09</c>; null for all others.</summary>
    [Id(2)]
    public string? Period { get; init; }
}

/// <summary>Plain text with highlighted matches.</summary>
/// <param name="Marks">The matches, in order and without overlap.</param>
[GenerateSerializer, Immutable, Alias("marked-text")]
public sealed partial record MarkedText(string Text, ImmutableArray<TextMark> Marks);

/// <summary>A range of a text.</summary>
/// <param name="Start">The start offset, in UTF-16 code units.</param>
/// <param name="Length">The length, in UTF-16 code units.</param>
[GenerateSerializer, Immutable, Alias("text-mark")]
public readonly partial record struct TextMark(int Start, int Length);
