using NetworkBackend.Deadlines;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds;

/// <summary>Pins a feed's entries, and wakes the readers who wait for the feed to change.</summary>
/// <remarks>
/// It holds no entries: an update writes its entries in its own transaction (<see cref="FeedChanges"/>). The rules for
/// pins are in <see cref="Feed"/>. Reentrant, so that long polls do not block other calls.
/// </remarks>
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

    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private IGrainTimer? _timer;

    private FeedId Id => new(GrainAccess.IdOf(this.GetPrimaryKeyString()));

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        watched.Remove(Id);
        return Task.CompletedTask;
    }

    public Task WakeLongPolls(CancellationToken cancellation)
    {
        WakeWatchers();
        return Task.CompletedTask;
    }

    public async Task<Outcome<FeedPin>> PinEntry(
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

    public async Task<Outcome<long>> UnpinEntry(Command command, UpdateId update, CancellationToken cancellation)
    {
        var context = await PinContextOf(command.By, cancellation);
        var outcome = await pinning.Unpin(context, command, update, cancellation);
        return await AnnounceAndResetPinTimer(outcome, cancellation);
    }

    public Task<FeedWindow> GetNewestEntries(CancellationToken cancellation) =>
        entries.ReadNewestAndPinnedEntries(Id, IFeedGrain.WindowSize, cancellation);

    public async Task<FeedWindow?> GetNewestEntriesWhenChanged(long known, CancellationToken cancellation)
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
            .WaitAsync(watchFor, services.Clock, ends.Token)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        services.Telemetry.AdjustWaitingLongPollCount(-1);

        // Also after a time-out: the process that recorded a change may have crashed.
        var version = await ReadVersion(cancellation);
        return version == known ? null : await GetNewestEntries(cancellation);
    }

    public async Task RunDueWork(CancellationToken cancellation)
    {
        var end = (await entries.ReadState(Id, cancellation)).NextPinExpiry;
        if (end <= services.Clock.GetUtcNow())
        {
            await announcer.AnnounceAndWaitForGateways(await pinning.RemoveExpiredPins(Id, cancellation));
            WakeWatchers();
            end = (await entries.ReadState(Id, cancellation)).NextPinExpiry;
        }

        SetPinExpiryTimer(end);
    }

    private void WakeWatchers()
    {
        _changed.SetResult();
        _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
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
        var mayRead = await GrainFactory.FeedQueries.CanRead(unscoped, Id, cancellation);
        if (!mayRead || Id.Network is not { } network)
        {
            return new(by, Id, mayRead, IsCoordinator: false, IsNetworkClosed: false);
        }

        var coordinates =
            by.Organisation is { } organisation
            && await GrainFactory.NetworkQueries.IsCoordinator(network, organisation, cancellation);
        var found = await GrainFactory.Network(network).Get(cancellation);
        return new(by, Id, mayRead, coordinates, IsNetworkClosed: found.Value?.IsClosed ?? false);
    }

    private async Task<Outcome<T>> AnnounceAndResetPinTimer<T>(Outcome<T> outcome, CancellationToken cancellation)
    {
        if (outcome.Succeeded)
        {
            await announcer.AnnounceAndWaitForGateways(outcome.Position);
            WakeWatchers();
            SetPinExpiryTimer((await entries.ReadState(Id, cancellation)).NextPinExpiry);
        }

        return outcome;
    }

    private void SetPinExpiryTimer(DateTimeOffset? end) =>
        _timer = DeadlineTimer.Reschedule(this, _timer, end, services.Clock);
}
