using NetworkBackend.Deadlines;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds;

/// <summary>A feed: an ordered list of updates. Keyed by <see cref="FeedId"/>.</summary>
[Alias("feed"), GrainKey<FeedId>('f')]
public interface IFeedGrain : IHasDeadlines
{
    /// <summary>The number of newest entries in a window; also the maximum page size.</summary>
    const int WindowSize = 100;

    /// <summary>The maximum number of pinned entries.</summary>
    const int MostPins = 10;

    /// <summary>Wakes the long polls after a change of an update that is already recorded in the database.</summary>
    [Alias("on-update-changed")]
    Task WakeLongPolls(CancellationToken cancellation);

    /// <summary>
    /// Pins an entry until a future time. Another time replaces the previous one; the same changes nothing. The pin
    /// ends automatically at that time, or when the entry is removed. Callers who may not read the feed get "not
    /// found".
    /// </summary>
    [Alias("pin")]
    Task<Outcome<FeedPin>> PinEntry(Command command, UpdateId update, Moment until, CancellationToken cancellation);

    /// <summary>Removes a pin and returns the feed's version. Idempotent.</summary>
    [Alias("unpin")]
    Task<Outcome<long>> UnpinEntry(Command command, UpdateId update, CancellationToken cancellation);

    /// <summary>Returns the newest entries immediately.</summary>
    [Alias("get-newest-entries"), AlwaysInterleave]
    Task<FeedWindow> GetNewestEntries(CancellationToken cancellation);

    /// <summary>
    /// Long-polls for changes: returns the newest entries when the version differs from <paramref name="known"/>, or
    /// null after about 20 seconds without a change.
    /// </summary>
    [Alias("wait-for-change"), AlwaysInterleave, ResponseTimeout("00:00:30")]
    Task<FeedWindow?> GetNewestEntriesWhenChanged(long known, CancellationToken cancellation);
}
