using Microsoft.Extensions.Hosting;
using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds;

/// <summary>The common dependencies of all feeds.</summary>
internal sealed class FeedServices(TimeProvider clock, Diagnostics signals, IHostApplicationLifetime lifetime) : ISingleton
{
    public TimeProvider Clock { get; } = clock;

    public Diagnostics Signals { get; } = signals;

    /// <summary>Cancelled when this process begins to stop.</summary>
    public CancellationToken Stopping => lifetime.ApplicationStopping;
}

/// <summary>
/// Returns the entries of a feed and notifies gateways of changes, which are recorded together with the updates. Reentrant, so that long polls do not block
/// other calls.
/// </summary>
[GrainType("feed"), Reentrant, OnOldestSilo]
internal sealed class FeedGrain(FeedPinning pinning, FeedEntries entries, FeedNewest newest, FeedServices around) : Grain, IFeedGrain
{
    private static readonly TimeSpan WatchFor = TimeSpan.FromSeconds(20);

    /// <summary>Short enough for two consecutive calls within a lease.</summary>
    private static readonly TimeSpan FollowFor = IFeedGrain.Lease / 2.5;

    private readonly FeedFollowers _followers = new(around.Clock);

    /// <summary>Completes with the next change, and with the read of the new entries if it has started.</summary>
    private TaskCompletionSource<Task<FeedWindow>?> _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private IGrainTimer? _timer;

    private FeedId Id => new(GrainAccess.IdOf(this.GetPrimaryKeyString()));

    public Task<long> Hear(long position, CancellationToken cancellation) => SayThatItChanged(position, cancellation);

    public async Task<Outcome<FeedPin>> Pin(Command command, UpdateId update, Moment until, CancellationToken cancellation) =>
        await Changed(await pinning.Pin(await Look(command.By, cancellation), command, update, until, cancellation), cancellation);

    public async Task<Outcome<long>> Unpin(Command command, UpdateId update, CancellationToken cancellation) =>
        await Changed(await pinning.Unpin(await Look(command.By, cancellation), command, update, cancellation), cancellation);

    public Task<FeedWindow> Window(CancellationToken cancellation) => newest.Get(Id, cancellation);

    public Task<FeedWindow?> Watch(long known, CancellationToken cancellation) => Next(known, WatchFor, needsAnnouncedOnly: false, cancellation);

    public Task<FeedWindow?> Follow(string gateway, long known, CancellationToken cancellation)
    {
        _followers.Came(gateway, known);
        return Next(known, FollowFor, needsAnnouncedOnly: known >= 0 && known <= newest.Version, cancellation);
    }

    public Task Leave(string gateway, CancellationToken cancellation)
    {
        _followers.Left(gateway);
        return Task.CompletedTask;
    }

    public async Task Act(CancellationToken cancellation)
    {
        var end = (await entries.State(Id, cancellation)).NextEnd;
        if (end <= around.Clock.GetUtcNow())
        {
            await pinning.End(Id, cancellation);
            await SayThatItChanged(null, cancellation);
            end = (await entries.State(Id, cancellation)).NextEnd;
        }

        SetTimer(end);
    }

    private async Task<long> SayThatItChanged(long? position, CancellationToken cancellation)
    {
        newest.Changed(position);

        // Without gateways that cache the feed, there is nothing to wait for. They share this read: another one would start only after it.
        var reading = _followers.IsEmpty ? null : newest.Announced(Id, CancellationToken.None);
        var changed = _changed;
        _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        changed.SetResult(reading);
        if (reading is null)
        {
            return 0;
        }

        var version = (await reading.WaitAsync(cancellation)).Version;
        around.Signals.ReportFeedVersion(Id.Value, version);
        await _followers.HaveSeen(version).WaitAsync(cancellation);
        return version;
    }

    /// <summary>Waits for another version than the known one and returns the newest entries; null after the time-out.</summary>
    /// <param name="known">The caller's version.</param>
    /// <param name="patience">The time-out.</param>
    /// <param name="needsAnnouncedOnly">True for a gateway that follows already. Writers wait for it, so it shares the read that runs.</param>
    /// <param name="cancellation">Stops waiting.</param>
    private async Task<FeedWindow?> Next(long known, TimeSpan patience, bool needsAnnouncedOnly, CancellationToken cancellation)
    {
        var changed = _changed.Task;
        if (!newest.IsAt(known))
        {
            var now = await (needsAnnouncedOnly ? newest.Announced(Id, cancellation) : newest.Get(Id, cancellation));
            around.Signals.ReportFeedVersion(Id.Value, now.Version);
            if (now.Version != known)
            {
                return now;
            }
        }

        Task<FeedWindow>? reading = null;
        around.Signals.CountLongPoll(1);
        try
        {
            // Long polls end when the process stops, so that they do not delay it.
            using var ends = CancellationTokenSource.CreateLinkedTokenSource(cancellation, around.Stopping);
            reading = await changed.WaitAsync(patience, around.Clock, ends.Token);
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            // The rows show whether there was a change without a notification, because the process that recorded it has crashed.
        }
        finally
        {
            around.Signals.CountLongPoll(-1);
        }

        var window = await (reading ?? newest.Get(Id, cancellation)).WaitAsync(cancellation);
        return window.Version == known ? null : window;
    }

    private async Task<PinContext> Look(Caller by, CancellationToken cancellation)
    {
        // Pinning shows no text, so it does not need the permission to read.
        var mayRead = await GrainFactory.FeedQueries.MayRead(by with { Scopes = Caller.System.Scopes }, Id, cancellation);
        return mayRead && Id.Network is { } network
            ? new(by, Id, mayRead,
                by.Organisation is { } organisation && await GrainFactory.NetworkQueries.Coordinates(network, organisation, cancellation),
                (await GrainFactory.Network(network).Get(cancellation)).Value?.IsClosed ?? false)
            : new(by, Id, mayRead, false, false);
    }

    private async Task<Outcome<T>> Changed<T>(Outcome<T> outcome, CancellationToken cancellation)
    {
        if (outcome.Succeeded)
        {
            await SayThatItChanged(null, cancellation);
            SetTimer((await entries.State(Id, cancellation)).NextEnd);
        }

        return outcome;
    }

    private void SetTimer(DateTimeOffset? end) => _timer = DeadlineTimer.Renewed(this, _timer, end, around.Clock);
}
