using System.Collections.Concurrent;

namespace NetworkBackend.Feeds;

/// <summary>
/// The feeds on this silo that somebody waits for, so that a publication calls no others. Updates and feeds are on the
/// same silo. If one is not, its watchers find the change when their long poll ends. Thread-safe.
/// </summary>
internal sealed class WatchedFeeds : ISingleton
{
    private readonly ConcurrentDictionary<FeedId, bool> _feeds = new();

    public bool Contains(FeedId feed) => _feeds.ContainsKey(feed);

    public void Add(FeedId feed) => _feeds.TryAdd(feed, true);

    public void Remove(FeedId feed) => _feeds.TryRemove(feed, out _);
}
