using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Feeds;

/// <summary>
/// This gateway's copy of a feed's newest entries, updated by a long poll. It is valid for a lease after the last response. The feed delays a change until all
/// gateways have received it or their leases have expired. Thread-safe.
/// </summary>
internal sealed partial class FeedCopy(FeedId feed, IFeedGrain grain, GatewayOptions options, TimeProvider clock, ILogger<FeedCopy> log)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    /// <summary>The name under which the feed knows this copy.</summary>
    private readonly string name = Guid.NewGuid().ToString("N");
    private readonly Lock gate = new();
    private volatile FeedPages? latest;
    private long lastRequest = clock.GetTimestamp();
    private long answered;
    private volatile bool isFollowed;

    public FeedId Feed => feed;

    /// <summary>The pages, if they are valid without a call to the feed; otherwise null.</summary>
    public FeedPages? Live => isFollowed && clock.GetElapsedTime(Volatile.Read(ref answered)) < IFeedGrain.Lease ? latest : null;

    /// <summary>Records that a client reads the feed.</summary>
    public void Touch() => lastRequest = clock.GetTimestamp();

    /// <summary>The current pages. Calls the feed only if the copy is not valid.</summary>
    /// <param name="anew">True to call the feed in any case.</param>
    /// <param name="cancellation">Cancels the wait of this caller.</param>
    public async ValueTask<FeedPages> Fresh(bool anew, CancellationToken cancellation)
    {
        Touch();
        return !anew && Live is { } pages ? pages : Take(await grain.Window(cancellation).WaitAsync(cancellation));
    }

    /// <summary>Follows the feed until no client has read it for a while.</summary>
    public async Task Follow(CancellationToken stopping)
    {
        var idle = TimeSpan.FromMinutes(options.FeedIdleMinutes);
        var known = -1L;
        while (!stopping.IsCancellationRequested && clock.GetElapsedTime(lastRequest) < idle)
        {
            try
            {
                var sent = clock.GetTimestamp();
                if (await grain.Follow(name, known, stopping).WaitAsync(IFeedGrain.Lease, clock, stopping) is { } window)
                {
                    known = Take(window).Version;
                }

                Volatile.Write(ref answered, sent);
                isFollowed = true;
            }
            catch (Exception failure)
            {
                isFollowed = false;
                known = -1;
                if (!stopping.IsCancellationRequested)
                {
                    Lost(feed.Value, failure.GetType().Name);

                    // Nothing signals when the feed's grain is reachable again. Retries after a pause, until no client reads the feed or the gateway stops.
                    // Meanwhile, pages are read from the silo.
                    await Task.Delay(Pause, clock, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }
            }
        }

        isFollowed = false;
        await Leave();
    }

    /// <summary>Keeps the window, unless a newer one is known.</summary>
    private FeedPages Take(FeedWindow window)
    {
        lock (gate)
        {
            return latest is { } kept && kept.Version >= window.Version ? kept : latest = new(feed, window);
        }
    }

    /// <summary>Ends the lease, so that changes no longer wait for this copy.</summary>
    private async Task Leave()
    {
        try
        {
            await grain.Leave(name, CancellationToken.None).WaitAsync(IFeedGrain.Lease, clock);
        }
        catch (Exception failure)
        {
            Lost(feed.Value, failure.GetType().Name); // the lease expires automatically
        }
    }

    [LoggerMessage(10, LogLevel.Warning, "The long poll for feed {Feed} failed: {Cause}")]
    private partial void Lost(string feed, string cause);
}
