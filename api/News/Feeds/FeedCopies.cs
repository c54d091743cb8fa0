using System.Collections.Concurrent;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Feeds;

/// <summary>The copies of feeds that this gateway keeps up to date, because clients read them.</summary>
internal sealed class FeedCopies(IGrainFactory grains, GatewayOptions options, TimeProvider clock, IHostApplicationLifetime lifetime, ILogger<FeedCopy> log)
    : ISingleton
{
    private readonly ConcurrentDictionary<FeedId, FeedCopy> copies = new();

    /// <summary>The copy of a feed, which is followed from now on; null if the feed does not exist or the caller may not read it.</summary>
    public async ValueTask<FeedCopy?> Find(Caller caller, FeedId feed, CancellationToken cancellation)
    {
        // For public feeds, existence is checked once. For feeds of members, the caller's permission is checked each time.
        var isKnown = copies.TryGetValue(feed, out var copy);
        return isKnown && feed.MembersOf is null ? copy
            : await grains.FeedQueries.MayRead(caller, feed, cancellation) ? copy ?? Begin(feed)
            : null;
    }

    private FeedCopy Begin(FeedId feed)
    {
        var made = new FeedCopy(feed, grains.Feed(feed), options, clock, log);
        if (copies.Count >= options.FeedsFollowed)
        {
            return made;
        }

        var kept = copies.GetOrAdd(feed, made);
        if (ReferenceEquals(kept, made))
        {
            // Keeps the background loop out of the trace of the request that started it.
            using (ExecutionContext.SuppressFlow())
            {
                _ = Follow(made);
            }
        }

        return kept;
    }

    private async Task Follow(FeedCopy copy)
    {
        await copy.Follow(lifetime.ApplicationStopping);
        copies.TryRemove(new(copy.Feed, copy));
    }
}
