using Microsoft.Extensions.Logging;
using NetworkBackend.Changes;

namespace NetworkBackend.Shared.Journals;

/// <summary>Makes a commit visible on all gateways before anybody is notified of it. Thread-safe.</summary>
internal sealed partial class CommitAnnouncer(IGrainFactory grains, TimeProvider clock, ILogger<CommitAnnouncer> log)
    : ISingleton
{
    /// <summary>
    /// By then, a grain that only gateways can reach has found the commit, and all earlier leases are over.
    /// </summary>
    private static readonly TimeSpan maxWait = IPublicVersionGrain.PollInterval + IPublicVersionGrain.Lease;

    private readonly Lock _gate = new();
    private long _committed;
    private long _visible;
    private Task _call = Task.CompletedTask;

    /// <summary>Returns when no gateway can serve a response from before a committed position. Never throws.</summary>
    public async Task AnnounceAndWaitForGateways(long position)
    {
        var started = clock.GetTimestamp();
        while (StartOrJoinAnnouncement(position) is { } call)
        {
            var left = maxWait - clock.GetElapsedTime(started);
            if (left <= TimeSpan.Zero)
            {
                return;
            }

            await call.WaitAsync(left, clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// One call runs at a time, so that the writers of a commit share it. Null if the position is visible.
    /// </summary>
    private Task? StartOrJoinAnnouncement(long position)
    {
        lock (_gate)
        {
            if (position <= Volatile.Read(ref _visible))
            {
                return null;
            }

            _committed = Math.Max(_committed, position);
            if (_call.IsCompleted)
            {
                _call = AnnounceLatestPosition();
            }

            return _call;
        }
    }

    private async Task AnnounceLatestPosition()
    {
        // The call belongs to no grain: others still wait for it when its first caller has been deactivated.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var position = Volatile.Read(ref _committed);
        var started = clock.GetTimestamp();
        try
        {
            await grains.PublicVersion.AnnouncePosition(position, CancellationToken.None).WaitAsync(maxWait, clock);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            NotAnnounced(failure.GetType().Name);
            var left = maxWait - clock.GetElapsedTime(started);
            await Task.Delay(left > TimeSpan.Zero ? left : TimeSpan.Zero, clock); // until all leases have expired
        }

        Volatile.Write(ref _visible, position);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Gateways could not be told of a change ({Cause}); the write waits until their leases have expired"
    )]
    private partial void NotAnnounced(string cause);
}
