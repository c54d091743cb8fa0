using System.Collections.Immutable;
using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds;

/// <summary>A feed: an ordered list of updates. Keyed by <see cref="FeedId"/>.</summary>
[Alias("feed"), GrainKey<FeedId>('f')]
public interface IFeedGrain : IActsWhenDue
{
    /// <summary>The number of newest entries in a window; also the maximum page size.</summary>
    const int WindowSize = 100;

    /// <summary>The maximum number of pinned entries.</summary>
    const int MostPins = 10;

    /// <summary>How long a gateway may serve its cached copy after it sent the last successful <see cref="Follow"/> call.</summary>
    static readonly TimeSpan Lease = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Applies a change of an update that is already recorded in the database, and waits until no gateway can serve the older state. Returns a version of the
    /// feed that includes the change, or 0 if no gateway caches the feed.
    /// </summary>
    /// <param name="position">A position in the event log that the transaction of the change wrote.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("hear")] Task<long> Hear(long position, CancellationToken cancellation);

    /// <summary>
    /// Pins an entry until a future time. Another time replaces the previous one; the same changes nothing. The pin ends automatically at that time, or when
    /// the entry is removed. Callers who may not read the feed get "not found".
    /// </summary>
    [Alias("pin")] Task<Outcome<FeedPin>> Pin(Command command, UpdateId update, Moment until, CancellationToken cancellation);

    /// <summary>Removes a pin and returns the feed's version. Idempotent.</summary>
    [Alias("unpin")] Task<Outcome<long>> Unpin(Command command, UpdateId update, CancellationToken cancellation);

    /// <summary>Returns the newest entries immediately.</summary>
    [Alias("window"), AlwaysInterleave] Task<FeedWindow> Window(CancellationToken cancellation);

    /// <summary>
    /// Long-polls for changes: returns the newest entries when the version differs from <paramref name="known"/>, or null after about 20 seconds without a
    /// change.
    /// </summary>
    [Alias("watch"), AlwaysInterleave, ResponseTimeout("00:00:30")] Task<FeedWindow?> Watch(long known, CancellationToken cancellation);

    /// <summary>
    /// Long-polls for changes on behalf of a gateway that caches the feed, for at most half a <see cref="Lease"/>. The call confirms that the gateway serves no
    /// version older than <paramref name="known"/>, or none at all if that is negative; <see cref="Hear"/> waits for this confirmation.
    /// The gateways of this release use <see cref="Changes.IPublicVersionGrain"/> instead.
    /// </summary>
    [Alias("follow"), AlwaysInterleave] Task<FeedWindow?> Follow(string gateway, long known, CancellationToken cancellation);

    /// <summary>Reports that the gateway no longer serves its cached copy.</summary>
    [Alias("leave"), AlwaysInterleave] Task Leave(string gateway, CancellationToken cancellation);
}

/// <summary>Reads feeds. Stateless; any key works.</summary>
[Alias("feed-queries"), GrainKey('q', "feeds")]
public interface IFeedQueries : IGrainWithStringKey
{
    /// <summary>The number of joint entries on the front page.</summary>
    const int JointOnWall = 10;

    /// <summary>Returns a page of a feed, whole or selected.</summary>
    [Alias("read")] Task<FeedPage> Read(FeedQuery query, CancellationToken cancellation);

    /// <summary>Returns entries with a place below <paramref name="before"/>, newest first, at most <paramref name="limit"/>.</summary>
    [Alias("page")] Task<ImmutableArray<FeedEntry>> Page(FeedId feed, long before, int limit, CancellationToken cancellation);

    /// <summary>Returns the selected entries after a cursor, by when they entered the selection, latest first.</summary>
    [Alias("select")]
    Task<SelectedEntries> Select(FeedId feed, Selection selection, UpdateCursor? before, int limit, CancellationToken cancellation);

    /// <summary>Converts a place in a feed, which cursors of selections were before 0.5.0; null if the feed has no such place.</summary>
    [Alias("cursor-at")] Task<UpdateCursor?> CursorAt(FeedId feed, Selection selection, long place, CancellationToken cancellation);

    /// <summary>
    /// Returns the entries that changed after a version of the feed, in the order of their last change and in their current state; at most
    /// <paramref name="limit"/>.
    /// </summary>
    [Alias("changed")] Task<ImmutableArray<FeedChange>> Changed(FeedId feed, long after, int limit, CancellationToken cancellation);

    /// <summary>Returns the newest entries of each of some feeds, as the feed <c>all</c> has them, and without galleries.</summary>
    [Alias("newest")] Task<ImmutableArray<FeedEntry>> Newest(ImmutableArray<FeedId> feeds, int limit, CancellationToken cancellation);

    /// <summary>Returns the front page: the newest joint updates, and all centres by id with their newest update.</summary>
    [Alias("wall")] Task<Wall> Wall(CancellationToken cancellation);

    /// <summary>Returns the feeds that the caller may read, by id, after a cursor.</summary>
    [Alias("list")] Task<ImmutableArray<FeedSummary>> List(Caller by, string? after, int limit, CancellationToken cancellation);

    /// <summary>
    /// True if the feed exists and the caller may know of it. Each centre, network and topic has a feed; each network has another for its members.
    /// </summary>
    [Alias("may-read")] Task<bool> MayRead(Caller by, FeedId feed, CancellationToken cancellation);
}
