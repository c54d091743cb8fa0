using Microsoft.Extensions.Hosting;
using NetworkBackend.Calendars;
using NetworkBackend.Changes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds;

/// <summary>The common dependencies of all feeds.</summary>
internal sealed class FeedServices(TimeProvider clock, Diagnostics diagnostics, IHostApplicationLifetime lifetime)
    : ISingleton
{
    public TimeProvider Clock { get; } = clock;

    public Diagnostics Telemetry { get; } = diagnostics;

    /// <summary>Cancelled when this process begins to stop.</summary>
    public CancellationToken Stopping => lifetime.ApplicationStopping;
}

/// <summary>
/// Pins entries, and wakes the readers of event streams. Other changes are recorded together with the updates.
/// </summary>
/// <remarks>Reentrant, so that long polls do not block other calls.</remarks>
[GrainType("feed"), Reentrant, OnOldestSilo]
internal sealed class FeedGrain(
    FeedPinning pinning,
    FeedEntries entries,
    WatchedFeeds watched,
    CommitAnnouncer announcer,
    FeedServices services
) : Grain, IFeedGrain
{
    private static readonly TimeSpan watchFor = TimeSpan.FromSeconds(20);

    /// <summary>Short enough for two consecutive calls within a lease.</summary>
    private static readonly TimeSpan followFor = IFeedGrain.Lease / 2.5;

    /// <summary>
    /// Programs that call <see cref="RenewLeaseAndWaitForChange"/> themselves. The gateways follow the public version instead.
    /// </summary>
    private readonly GatewayLeases _leases = new(IFeedGrain.Lease, services.Clock);
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private IGrainTimer? _timer;

    private FeedId Id => new(GrainAccess.IdOf(this.GetPrimaryKeyString()));

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        watched.Remove(Id);
        return Task.CompletedTask;
    }

    public Task<long> OnUpdateChanged(long position, CancellationToken cancellation) =>
        WakeWatchersAndAwaitGateways(cancellation);

    public async Task<Outcome<FeedPin>> Pin(
        Command command,
        UpdateId update,
        Moment until,
        CancellationToken cancellation
    )
    {
        var context = await PinContextOf(command.By, cancellation);
        var outcome = await pinning.Pin(context, command, update, until, cancellation);
        return await AnnounceAndResetPinTimer(outcome, cancellation);
    }

    public async Task<Outcome<long>> Unpin(Command command, UpdateId update, CancellationToken cancellation)
    {
        var context = await PinContextOf(command.By, cancellation);
        var outcome = await pinning.Unpin(context, command, update, cancellation);
        return await AnnounceAndResetPinTimer(outcome, cancellation);
    }

    public Task<FeedWindow> GetNewestEntries(CancellationToken cancellation) =>
        entries.ReadNewestAndPinnedEntries(Id, IFeedGrain.WindowSize, cancellation);

    public Task<FeedWindow?> WaitForChange(long known, CancellationToken cancellation) =>
        WaitForNextVersion(known, watchFor, cancellation);

    public Task<FeedWindow?> RenewLeaseAndWaitForChange(string gateway, long known, CancellationToken cancellation)
    {
        _leases.Renew(gateway, known);
        return WaitForNextVersion(known, followFor, cancellation);
    }

    public Task ReleaseLease(string gateway, CancellationToken cancellation)
    {
        _leases.Release(gateway);
        return Task.CompletedTask;
    }

    public async Task RunDueWork(CancellationToken cancellation)
    {
        var end = (await entries.ReadState(Id, cancellation)).NextPinExpiry;
        if (end <= services.Clock.GetUtcNow())
        {
            await announcer.AnnounceAndWaitForGateways(await pinning.RemoveExpiredPins(Id, cancellation));
            await WakeWatchersAndAwaitGateways(cancellation);
            end = (await entries.ReadState(Id, cancellation)).NextPinExpiry;
        }

        SetPinExpiryTimer(end);
    }

    private async Task<long> WakeWatchersAndAwaitGateways(CancellationToken cancellation)
    {
        _changed.SetResult();
        _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        if (_leases.IsEmpty)
        {
            return 0;
        }

        var version = await ReadVersion(cancellation);
        await _leases.WaitUntilGatewaysServeVersion(version).WaitAsync(cancellation);
        return version;
    }

    /// <summary>
    /// Waits for another version than the known one and returns the newest entries; null after the time-out.
    /// </summary>
    private async Task<FeedWindow?> WaitForNextVersion(long known, TimeSpan timeout, CancellationToken cancellation)
    {
        watched.Add(Id);
        var changed = _changed.Task;
        if (await ReadVersion(cancellation) != known)
        {
            return await GetNewestEntries(cancellation);
        }

        // Long polls end when the process stops, so that they do not delay it.
        using var ends = CancellationTokenSource.CreateLinkedTokenSource(cancellation, services.Stopping);
        services.Telemetry.AdjustWaitingLongPollCount(1);
        await changed
            .WaitAsync(timeout, services.Clock, ends.Token)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        services.Telemetry.AdjustWaitingLongPollCount(-1);

        // Also after a time-out: the process that recorded a change may have crashed.
        var version = await ReadVersion(cancellation);
        return version == known ? null : await GetNewestEntries(cancellation);
    }

    private async Task<long> ReadVersion(CancellationToken cancellation)
    {
        var (version, _) = await entries.ReadVersionAndCount(Id, cancellation);
        services.Telemetry.ReportFeedVersion(Id.Value, version);
        return version;
    }

    private async Task<PinContext> PinContextOf(Caller by, CancellationToken cancellation)
    {
        // Pinning shows no text, so it does not need the permission to read.
        var unscoped = by with { Scopes = Caller.System.Scopes };
        var mayRead = await GrainFactory.FeedQueries.MayRead(unscoped, Id, cancellation);
        if (!mayRead || Id.Network is not { } network)
        {
            return new(by, Id, mayRead, IsCoordinator: false, IsNetworkClosed: false);
        }

        var coordinates =
            by.Organisation is { } organisation
            && await GrainFactory.NetworkQueries.Coordinates(network, organisation, cancellation);
        var found = await GrainFactory.Network(network).Get(cancellation);
        return new(by, Id, mayRead, coordinates, IsNetworkClosed: found.Value?.IsClosed ?? false);
    }

    private async Task<Outcome<T>> AnnounceAndResetPinTimer<T>(Outcome<T> outcome, CancellationToken cancellation)
    {
        if (outcome.Succeeded)
        {
            await announcer.AnnounceAndWaitForGateways(outcome.Position);
            await WakeWatchersAndAwaitGateways(cancellation);
            SetPinExpiryTimer((await entries.ReadState(Id, cancellation)).NextPinExpiry);
        }

        return outcome;
    }

    private void SetPinExpiryTimer(DateTimeOffset? end) =>
        _timer = DeadlineTimer.Reschedule(this, _timer, end, services.Clock);
}
