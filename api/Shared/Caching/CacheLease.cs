using NetworkBackend.Changes;

namespace NetworkBackend.Api.Caching;

/// <summary>
/// Follows the public version with one long poll, and begins an empty store for each. A write is answered only when
/// every gateway has called with its version, or has lost its lease. Thread-safe.
/// </summary>
internal sealed partial class CacheLease(
    IGrainFactory grains,
    GatewayOptions options,
    IHostApplicationLifetime lifetime,
    TimeProvider clock,
    ILogger<CacheLease> log
) : BackgroundService, ISingleton
{
    private static readonly TimeSpan retryPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan sweepInterval = TimeSpan.FromMinutes(1);

    private readonly string _name = Guid.NewGuid().ToString("N");
    private volatile Grant? _grant;

    /// <summary>The responses that may be served now; null without a lease.</summary>
    public ResponseStore? CurrentResponseStore => CurrentLeaseGrant?.Store;

    /// <summary>The version that includes every acknowledged write, with its responses; null without a lease.</summary>
    public Grant? CurrentLeaseGrant =>
        _grant is { IsLost: false } grant && clock.GetElapsedTime(grant.Asked) < IPublicVersionGrain.Lease
            ? grant
            : null;

    /// <summary>Holds the lease until the gateway stops. Never throws.</summary>
    public async Task RenewLeaseUntilStopped(IPublicVersionGrain grain, CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            if (!await TryRenew(grain, stopping))
            {
                // Nothing signals when the grain is reachable again. Meanwhile, all requests go to the silos.
                await Task.Delay(retryPause, clock, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        _grant = null;
        await ReleaseLease(grain).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // if this fails, the lease expires
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The silo of this process stops before this service does.
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(
            stoppingToken,
            lifetime.ApplicationStopping
        );
        TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var whenStarted = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!stopping.IsCancellationRequested)
        {
            await using var sweeper = clock.CreateTimer(
                _ => CurrentResponseStore?.RemoveExpired(clock.GetUtcNow()),
                null,
                sweepInterval,
                sweepInterval
            );
            await RenewLeaseUntilStopped(grains.PublicVersion, stopping.Token);
        }
    }

    private async Task<bool> TryRenew(IPublicVersionGrain grain, CancellationToken stopping)
    {
        var grant = _grant;
        var asked = clock.GetTimestamp();
        try
        {
            var version = await grain
                .RenewLease(_name, grant?.Version, stopping)
                .WaitAsync(IPublicVersionGrain.Lease, clock, stopping);
            _grant = new(version, asked, version == grant?.Version ? grant.Store : new(options));
            return true;
        }
        catch (Exception failure)
        {
            // The responses are kept: if the version is still the same afterwards, they may be all there is in an
            // outage.
            _grant = grant is null ? null : grant with { IsLost = true };
            if (grant is { IsLost: false } && !stopping.IsCancellationRequested)
            {
                Lost(failure.GetType().Name);
            }

            return false;
        }
    }

    private async Task ReleaseLease(IPublicVersionGrain grain) =>
        await grain.ReleaseLease(_name, CancellationToken.None).WaitAsync(retryPause, clock);

    [LoggerMessage(
        10,
        LogLevel.Warning,
        "The long poll for changes failed ({Cause}); nothing is cached until it works again"
    )]
    private partial void Lost(string cause);

    /// <param name="Asked">
    /// When the call was sent, as a timestamp. The grain counts from its arrival, which is later.
    /// </param>
    /// <param name="Store">The responses of that version.</param>
    /// <param name="IsLost">True after a failed call, until the next answer.</param>
    internal sealed record Grant(PublicVersion Version, long Asked, ResponseStore Store, bool IsLost = false);
}
