using NetworkBackend.Calendars;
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

    /// <summary>
    /// How long a gateway may serve its cached copy after it sent the last successful <see cref="RenewLeaseAndWaitForChange"/> call.
    /// </summary>
    static readonly TimeSpan Lease = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Applies a change of an update that is already recorded in the database, and waits until no gateway can serve the
    /// older state. Returns a version of the feed that includes the change, or 0 if no gateway caches the feed.
    /// </summary>
    /// <param name="position">A position in the event log that the transaction of the change wrote.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("on-update-changed")]
    Task<long> OnUpdateChanged(long position, CancellationToken cancellation);

    /// <summary>
    /// Pins an entry until a future time. Another time replaces the previous one; the same changes nothing. The pin
    /// ends automatically at that time, or when the entry is removed. Callers who may not read the feed get "not
    /// found".
    /// </summary>
    [Alias("pin")]
    Task<Outcome<FeedPin>> Pin(Command command, UpdateId update, Moment until, CancellationToken cancellation);

    /// <summary>Removes a pin and returns the feed's version. Idempotent.</summary>
    [Alias("unpin")]
    Task<Outcome<long>> Unpin(Command command, UpdateId update, CancellationToken cancellation);

    /// <summary>Returns the newest entries immediately.</summary>
    [Alias("get-newest-entries"), AlwaysInterleave]
    Task<FeedWindow> GetNewestEntries(CancellationToken cancellation);

    /// <summary>
    /// Long-polls for changes: returns the newest entries when the version differs from <paramref name="known"/>, or
    /// null after about 20 seconds without a change.
    /// </summary>
    [Alias("wait-for-change"), AlwaysInterleave, ResponseTimeout("00:00:30")]
    Task<FeedWindow?> WaitForChange(long known, CancellationToken cancellation);

    /// <summary>
    /// Long-polls for changes on behalf of a gateway that caches the feed, for at most half a <see cref="Lease"/>. The
    /// call confirms that the gateway serves no version older than <paramref name="known"/>, or none at all if that is
    /// negative; <see cref="OnUpdateChanged"/> waits for this confirmation. The gateways of this release use
    /// <see cref="Changes.IPublicVersionGrain"/> instead.
    /// </summary>
    [Alias("renew-lease-and-wait-for-change"), AlwaysInterleave]
    Task<FeedWindow?> RenewLeaseAndWaitForChange(string gateway, long known, CancellationToken cancellation);

    /// <summary>Reports that the gateway no longer serves its cached copy.</summary>
    [Alias("release-lease"), AlwaysInterleave]
    Task ReleaseLease(string gateway, CancellationToken cancellation);
}
