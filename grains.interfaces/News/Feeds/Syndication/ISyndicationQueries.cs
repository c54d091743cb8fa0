using NetworkBackend.Activities;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>
/// Reads feeds with full entries, to render Atom, RSS and JSON Feed documents. It does not check permissions: call
/// <see cref="IFeedQueries.CanRead"/> first. Stateless; any key works.
/// </summary>
[Alias("syndication-queries"), GrainKey('q', "syndication")]
public interface ISyndicationQueries : IGrainWithStringKey
{
    /// <summary>The number of changes in an archive page.</summary>
    const int ArchiveSize = 100;

    /// <summary>Returns a page of a feed, whole or selected.</summary>
    [Alias("read")]
    Task<SyndicatedPage> GetPage(FeedQuery query, FeedExtras extras, CancellationToken cancellation);

    /// <summary>
    /// Returns the time of the last event of a feed or of the last public change, whichever is later.
    /// </summary>
    [Alias("last-modified")]
    Task<DateTimeOffset?> GetLastModified(FeedId feed, CancellationToken cancellation);

    /// <summary>
    /// Returns the subscription document: the newest entries, and all changes since the newest archive page.
    /// </summary>
    [Alias("document")]
    Task<FeedDocument> GetSubscriptionDocument(FeedId feed, int newest, CancellationToken cancellation);

    /// <summary>Returns the current state of an archive page; null if it does not exist, or not yet.</summary>
    [Alias("archive")]
    Task<FeedArchive?> GetArchive(FeedId feed, long number, CancellationToken cancellation);

    /// <summary>
    /// Returns a public update; null if there is none, or if it has not reached the feed of all updates yet.
    /// </summary>
    [Alias("entry")]
    Task<SyndicatedEntry?> GetEntry(UpdateId update, CancellationToken cancellation);

    /// <summary>Like <see cref="GetEntry"/>, with what the update's own page needs besides.</summary>
    [Alias("public-update")]
    Task<PublicUpdate?> GetPublicUpdate(UpdateId update, CancellationToken cancellation);

    /// <summary>Returns the feeds of centres by id, then those of networks by id, after a cursor.</summary>
    [Alias("named")]
    Task<ImmutableArray<NamedFeed>> ListNamedFeeds(FeedId? after, int limit, CancellationToken cancellation);

    /// <summary>
    /// Returns when a centre or network was last added or changed, as an upper bound for <see cref="ListNamedFeeds"/>; null if
    /// there are none.
    /// </summary>
    [Alias("named-changed")]
    Task<DateTimeOffset?> GetNamedFeedsLastModified(CancellationToken cancellation);

    /// <summary>Returns the display name of a feed.</summary>
    [Alias("name-of")]
    Task<NamedFeed> GetNamedFeed(FeedId feed, CancellationToken cancellation);
}

/// <summary>A published update for everybody, from the read model.</summary>
/// <param name="Entry">What feeds show of it.</param>
/// <param name="Networks">The networks that it belongs to.</param>
/// <param name="IsMaterial">True for a material, which can have recommendations.</param>
/// <param name="IsAnnouncement">True if an activity or a joint text made it.</param>
[GenerateSerializer, Immutable, Alias("public-update")]
public sealed partial record PublicUpdate(
    SyndicatedEntry Entry,
    ImmutableArray<NetworkId> Networks,
    bool IsMaterial,
    bool IsAnnouncement
)
{
    /// <summary>The activity from whose minutes it was made, while that is listed.</summary>
    [Id(0)]
    public ActivityId? MadeFrom { get; init; }

    /// <summary>True if its original has more pictures.</summary>
    [Id(1)]
    public bool HasMorePictures { get; init; }
}
