using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>Reads feeds. Stateless; any key works.</summary>
[Alias("feed-queries"), GrainKey('q', "feeds")]
public interface IFeedQueries : IGrainWithStringKey
{
    /// <summary>The number of joint entries on the front page.</summary>
    const int JointOnWall = 10;

    /// <summary>Returns a page of a feed, whole or selected.</summary>
    [Alias("read")]
    Task<FeedPage> GetPage(FeedQuery query, CancellationToken cancellation);

    /// <summary>
    /// Returns entries with a place below <paramref name="before"/>, newest first, at most <paramref name="limit"/>.
    /// </summary>
    [Alias("page")]
    Task<ImmutableArray<FeedEntry>> ListEntries(FeedId feed, long before, int limit, CancellationToken cancellation);

    /// <summary>
    /// Returns the selected entries after a cursor, by when they entered the selection, latest first.
    /// </summary>
    [Alias("select")]
    Task<SelectedEntries> ListBySelection(
        FeedId feed,
        Selection selection,
        UpdateCursor? before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the entries that changed after a version of the feed, in the order of their last change and in their
    /// current state; at most <paramref name="limit"/>.
    /// </summary>
    [Alias("changed")]
    Task<ImmutableArray<FeedChange>> ListChanges(FeedId feed, long after, int limit, CancellationToken cancellation);

    /// <summary>
    /// Returns the newest entries of each of some feeds, as the feed <c>all</c> has them, without galleries and without
    /// the announcements of activities.
    /// </summary>
    [Alias("newest-without-activities")]
    Task<ImmutableArray<FeedEntry>> ListNewestWithoutActivities(
        ImmutableArray<FeedId> feeds,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the front page: the newest joint updates, and all centres by id with their newest update.
    /// </summary>
    [Alias("wall")]
    Task<Wall> GetFrontPage(CancellationToken cancellation);

    /// <summary>Returns the feeds that the caller may read, by id, after a cursor.</summary>
    [Alias("list")]
    Task<ImmutableArray<FeedSummary>> List(Caller by, string? after, int limit, CancellationToken cancellation);

    /// <summary>
    /// True if the feed exists and the caller may know of it. Each centre, network and topic has a feed; each network
    /// has another for its members.
    /// </summary>
    [Alias("may-read")]
    Task<bool> CanRead(Caller by, FeedId feed, CancellationToken cancellation);
}
