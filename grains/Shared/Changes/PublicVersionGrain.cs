using NetworkBackend.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Changes;

/// <summary>
/// Holds the version of the public data, and notifies gateways when their cached responses are outdated.
/// </summary>
/// <remarks>
/// Reentrant, because nearly every call waits for another one. No call reads the database, so that cached responses
/// outlast its outage. It stays in memory, because a new activation does not know the leases of the last one.
/// </remarks>
[GrainType("public-version"), Reentrant, OnOldestSilo, KeepAlive]
internal sealed class PublicVersionGrain(
    IReadModel readModel,
    IClusterMembershipService cluster,
    Diagnostics diagnostics,
    TimeProvider clock
) : Grain, IPublicVersionGrain
{
    /// <summary>A lease counts from the start of one call, and has to last until the end of the next.</summary>
    private static readonly TimeSpan maxPollTime = IPublicVersionGrain.Lease / 3;

    private readonly GatewayLeases _leases = new(IPublicVersionGrain.Lease, clock);
    private PublicVersion _version = new(Guid.NewGuid(), Position: 0);
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        // Another silo, perhaps a dead one, may have given out leases until now.
        if (cluster.CurrentSnapshot.Members.Count > 1)
        {
            _leases.Renew("the gateways of an earlier activation", version: -1);
        }

        var interval = IPublicVersionGrain.PollInterval;
        this.RegisterGrainTimer(
            PollForCommits,
            new GrainTimerCreationOptions()
            {
                DueTime = interval,
                Period = interval,
                Interleave = true,
            }
        );
        return Task.CompletedTask;
    }

    public Task AnnouncePosition(long position, CancellationToken cancellation)
    {
        AdvanceVersionAndWakeGateways(position);
        return _leases.WaitUntilGatewaysServeVersion(position).WaitAsync(cancellation);
    }

    public async Task<PublicVersion> RenewLease(string gateway, PublicVersion? known, CancellationToken cancellation)
    {
        _leases.Renew(gateway, known?.Activation == _version.Activation ? known.Position : -1);
        if (known == _version)
        {
            diagnostics.AdjustWaitingLongPollCount(1);
            await _changed
                .Task.WaitAsync(maxPollTime, clock, cancellation)
                .ConfigureAwait(
                    ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing
                );
            diagnostics.AdjustWaitingLongPollCount(-1);
        }

        return _version;
    }

    public Task ReleaseLease(string gateway, CancellationToken cancellation)
    {
        _leases.Release(gateway);
        return Task.CompletedTask;
    }

    private void AdvanceVersionAndWakeGateways(long position)
    {
        if (position > _version.Position)
        {
            _version = _version with { Position = position };
            _changed.SetResult();
            _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>Finds sign-ups, and the commits of a process that crashed before it could announce them.</summary>
    private async Task PollForCommits(CancellationToken cancellation)
    {
        if (_leases.IsEmpty)
        {
            return;
        }

        try
        {
            var end = await readModel.Query(
                $"SELECT position FROM journal_head WHERE one = 1",
                row => row.Long("position"),
                cancellation
            );
            AdvanceVersionAndWakeGateways(end.SingleOrDefault());
        }
        catch (StorageException)
        {
            // Nothing is committed while the database is unavailable.
        }
    }
}
