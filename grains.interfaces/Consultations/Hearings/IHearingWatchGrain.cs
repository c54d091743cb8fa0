using Orleans.Concurrency;

namespace NetworkBackend.Hearings;

/// <summary>
/// Discovers new public consultations on our topics, and tracks their deadlines. A single grain, kept active by a
/// reminder.
/// </summary>
[Alias("hearing-watch"), GrainKey('c', "hearings")]
public interface IHearingWatchGrain : IGrainWithStringKey
{
    /// <summary>Starts the regular rounds. Idempotent.</summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);

    /// <summary>
    /// The lists and pages whose last reading failed. It interleaves, because it only reads, and a start waits for
    /// other servers.
    /// </summary>
    [Alias("failures"), AlwaysInterleave]
    Task<ImmutableArray<HearingFailure>> ListFailures(CancellationToken cancellation);
}
