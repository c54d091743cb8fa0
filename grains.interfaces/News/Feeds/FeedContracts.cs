using NetworkBackend.Centres;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>The title and summary in one language.</summary>
/// <param name="Language">The language of the variant.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Summary">The first sentences, plain text, at most 280 characters.</param>
[GenerateSerializer, Immutable, Alias("entry-text")]
public sealed partial record EntryText(string Language, string Title, string Summary);

/// <summary>An update in a feed.</summary>
/// <param name="Place">The feed's version when the entry was added; constant while it stays.</param>
/// <param name="Seq">The feed's version when the entry last changed.</param>
/// <param name="Revision">The revision shown.</param>
/// <param name="Texts">Every language variant.</param>
/// <param name="Published">When the update was first published.</param>
/// <param name="Revised">When this revision was published; null for the first.</param>
/// <param name="Owner">The centre that owns it.</param>
/// <param name="Centres">All centres that publish it, the owner first.</param>
/// <param name="PinnedUntil">When its pin expires; null if not pinned.</param>
/// <param name="IsImported">True if it was imported from an external source.</param>
/// <param name="Stands">
/// The sort key, highest first; ties are ordered by <paramref name="Place"/>, highest first. Constant while the entry
/// stays.
/// </param>
/// <param name="Picture">The lead picture.</param>
[GenerateSerializer, Immutable, Alias("feed-entry")]
public sealed partial record FeedEntry(
    long Place,
    long Seq,
    UpdateId Update,
    int Revision,
    ImmutableArray<EntryText> Texts,
    DateTimeOffset Published,
    DateTimeOffset? Revised,
    OrganisationId Owner,
    ImmutableArray<OrganisationId> Centres,
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    DateTimeOffset? PinnedUntil,
    bool IsImported,
    long Stands = 0,
    ShownPicture? Picture = null
)
{
    /// <summary>Those of <see cref="Centres"/> that are member organisations.</summary>
    [Id(0)]
    public ImmutableArray<OrganisationId> Members { get; init; } = [];

    /// <summary>The listed activity or the joint text that it announces, if any.</summary>
    [Id(1)]
    public Announced? Announces { get; init; }

    /// <summary>Its pictures; empty if it has only a lead picture without caption and credit.</summary>
    [Id(30)]
    public ImmutableArray<Figure> Gallery { get; init; } = [];
}

/// <summary>The newest entries of a feed, without gaps.</summary>
/// <param name="Version">The feed's version that this reflects.</param>
/// <param name="Count">The number of entries in the whole feed.</param>
/// <param name="Entries">Newest first; at most <see cref="IFeedGrain.WindowSize"/>.</param>
/// <param name="IsWhole">True if there are no older entries.</param>
/// <param name="Pinned">
/// Pinned entries of any age, newest first; at most <see cref="IFeedGrain.MostPins"/>. They also appear in their
/// regular place.
/// </param>
[GenerateSerializer, Immutable, Alias("feed-window")]
public sealed partial record FeedWindow(
    long Version,
    long Count,
    ImmutableArray<FeedEntry> Entries,
    bool IsWhole,
    ImmutableArray<FeedEntry> Pinned
);

/// <summary>A page of a selection of news.</summary>
/// <param name="Next">
/// The cursor of the next page, with the time at which the last entry entered the selection; null on the last.
/// </param>
[GenerateSerializer, Immutable, Alias("selected-entries")]
public sealed partial record SelectedEntries(ImmutableArray<FeedEntry> Entries, UpdateCursor? Next);

/// <summary>The result of pinning an entry.</summary>
/// <param name="Update">The pinned update.</param>
/// <param name="Until">When the pin expires.</param>
/// <param name="Version">The feed's version after the change; it may have changed since.</param>
[GenerateSerializer, Immutable, Alias("feed-pin")]
public sealed partial record FeedPin(FeedId Feed, UpdateId Update, DateTimeOffset Until, long Version);

/// <summary>A feed in the list of feeds.</summary>
/// <param name="Feed">Its id.</param>
/// <param name="Count">The number of entries.</param>
/// <param name="LastEntry">When the last entry was added.</param>
[GenerateSerializer, Immutable, Alias("feed-summary")]
public sealed partial record FeedSummary(FeedId Feed, long Version, long Count, DateTimeOffset? LastEntry);

/// <summary>The content of the front page.</summary>
/// <param name="Joint">The newest entries of the joint feed, at most <see cref="IFeedQueries.JointOnWall"/>.</param>
/// <param name="Centres">Every centre, by id.</param>
[GenerateSerializer, Immutable, Alias("wall")]
public sealed partial record Wall(ImmutableArray<FeedEntry> Joint, ImmutableArray<WallCentre> Centres);

/// <summary>A centre on the front page.</summary>
/// <param name="Kind">Regional or local.</param>
/// <param name="Newest">
/// The most recently published entry of its feed: its own or co-published. Null if the feed is empty.
/// </param>
/// <param name="SilentDays">The number of days since then, in Europe/Oslo; null without an entry.</param>
[GenerateSerializer, Immutable, Alias("wall-centre")]
public sealed partial record WallCentre(
    OrganisationId Id,
    string Name,
    CentreKind Kind,
    FeedEntry? Newest,
    int? SilentDays
);

/// <summary>A change to an entry of a feed.</summary>
/// <param name="Entry">The entry; without texts if it was removed.</param>
/// <param name="IsAway">True if it was removed from the feed.</param>
[GenerateSerializer, Immutable, Alias("feed-change")]
public sealed partial record FeedChange(FeedEntry Entry, bool IsAway);
