using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>Where a page of a feed continues. It has one of its two parts.</summary>
/// <param name="Place">In a whole feed, the place of the last entry.</param>
/// <param name="Arrival">In a selection, the last entry and when it entered.</param>
[GenerateSerializer, Immutable, Alias("feed-cursor")]
public sealed partial record FeedCursor(long? Place = null, UpdateCursor? Arrival = null);

/// <summary>Asks for a page of a feed, whole or selected.</summary>
/// <param name="After">The end of the previous page; null for the first.</param>
/// <param name="Limit">The maximum number of entries.</param>
[GenerateSerializer, Immutable, Alias("feed-query")]
public sealed partial record FeedQuery(FeedId Feed, Selection Selection, FeedCursor? After, int Limit)
{
    /// <summary>True to skip the announcements of activities. The page then has no pinned entries or version.</summary>
    [Id(0)]
    public bool WithoutActivities { get; init; }
}

/// <summary>A page of a feed, without bodies.</summary>
/// <param name="Entries">The entries, newest first.</param>
/// <param name="Next">The cursor of the next page; null on the last.</param>
/// <param name="Version">
/// The version of a whole feed, within its newest <see cref="IFeedGrain.WindowSize"/> entries.
/// </param>
/// <param name="Pinned">The pinned entries, on the first page of a whole feed.</param>
[GenerateSerializer, Immutable, Alias("feed-page")]
public sealed partial record FeedPage(
    ImmutableArray<FeedEntry> Entries,
    FeedCursor? Next,
    long? Version,
    ImmutableArray<FeedEntry> Pinned
);

/// <summary>What the first page of a feed's document says besides its newest entries.</summary>
[Flags]
public enum FeedExtras
{
    /// <summary>Nothing.</summary>
    None = 0,

    /// <summary>The entries that have left lately.</summary>
    Tombstones = 1,

    /// <summary>
    /// In a whole feed, the older entries that have changed since the newest archive (RFC 5005, section 4).
    /// </summary>
    ChangedSinceArchive = 2,

    /// <summary>In a selection, the older entries that have changed lately.</summary>
    ChangedInSelection = 4,
}

/// <summary>A page of a feed, with all that its documents show.</summary>
/// <param name="Feed">The feed and its name.</param>
/// <param name="Entries">The entries, in their order.</param>
/// <param name="Gone">The entries that readers must delete.</param>
/// <param name="Next">The cursor of the next page; null on the last.</param>
/// <param name="Changed">The feed's last event, on the first page of a whole feed.</param>
/// <param name="Previous">The newest archive, on the first page of a whole feed.</param>
[GenerateSerializer, Immutable, Alias("syndicated-page")]
public sealed partial record SyndicatedPage(
    NamedFeed Feed,
    ImmutableArray<SyndicatedEntry> Entries,
    ImmutableArray<Tombstone> Gone,
    FeedCursor? Next,
    DateTimeOffset? Changed = null,
    ArchiveLink? Previous = null
);
