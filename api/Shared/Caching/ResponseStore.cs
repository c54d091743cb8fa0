using System.Collections.Concurrent;

namespace NetworkBackend.Api.Caching;

/// <summary>
/// The responses of one public version, within a memory limit. A new one is on probation, and outlasts it only if it is
/// read again. So addresses that are asked for once push out each other, and not the popular ones. Thread-safe.
/// </summary>
/// <remarks>
/// <para>The cache holds 96 MB. When it is full, it keeps a new response only if somebody requests it again, so that a
/// crawler cannot evict popular pages.</para>
/// <para>Rejected alternative: .NET's <c>MemoryCache</c>. It evicts the least recently used entries, so a crawler would
/// displace the feeds that partners poll.</para>
/// </remarks>
internal sealed class ResponseStore(GatewayOptions options)
{
    public const long MaxBytes = 96_000_000;

    private const long ProbationBytes = MaxBytes / 4;

    /// <summary>What an entry takes besides its bodies and its address.</summary>
    private const int Overhead = 1000;

    /// <summary>How many rounds of eviction a response can outlast without a new reader.</summary>
    private const int MaxCredit = 15;

    private readonly ConcurrentDictionary<CacheKey, Entry> _entries = new();
    private readonly Lock _gate = new();
    private readonly LinkedList<Entry> _probation = new();
    private readonly LinkedList<Entry> _popular = new();
    private readonly Dictionary<string, int> _responsesOfFeeds = new(StringComparer.Ordinal);
    private readonly TimeSpan _feedIdleTime = TimeSpan.FromMinutes(options.FeedIdleMinutes);
    private long _bytes;
    private long _bytesOnProbation;

    /// <summary>The responses that are being rendered. Their tasks never fail.</summary>
    public ConcurrentDictionary<CacheKey, Task> Rendering { get; } = new();

    public static DateTimeOffset StartOfNextMinute(DateTimeOffset time) =>
        time.AddTicks(TimeSpan.TicksPerMinute - (time.UtcTicks % TimeSpan.TicksPerMinute));

    public PreparedResponse? FindAndCountRead(CacheKey key, DateTimeOffset now)
    {
        if (!_entries.TryGetValue(key, out var entry) || !IsStillServable(entry, now))
        {
            return null;
        }

        // Concurrent readers may lose an increment, which does not matter.
        entry.ReadsProtectingFromEviction = Math.Min(entry.ReadsProtectingFromEviction + 1, MaxCredit);
        entry.LastReadTicks = now.UtcTicks;
        return entry.Response;
    }

    /// <param name="key">The address.</param>
    /// <param name="made">When its rendering began.</param>
    public void Add(CacheKey key, PreparedResponse response, DateTimeOffset made)
    {
        Entry entry = new(key, response, made);
        lock (_gate)
        {
            if (_entries.TryGetValue(key, out var expired))
            {
                entry.ReadsProtectingFromEviction = expired.ReadsProtectingFromEviction;
                Remove(expired);
            }

            if (!IsStillServable(entry, made) || !TryCountFeedWithinLimit(response.Feed))
            {
                return;
            }

            _entries[key] = entry;
            Enqueue(entry, _probation);
            while (_bytes > MaxBytes)
            {
                EvictOrPromoteOldest();
            }
        }
    }

    /// <summary>Frees the memory of responses that can no longer be served.</summary>
    public void RemoveExpired(DateTimeOffset now)
    {
        lock (_gate)
        {
            foreach (var (_, entry) in _entries.Where(it => !IsStillServable(it.Value, now)))
            {
                Remove(entry);
            }
        }
    }

    /// <summary>A response from the future is of a clock that has been set back since.</summary>
    private bool IsStillServable(Entry entry, DateTimeOffset now)
    {
        var isIdleFeed = entry.Response.Feed is not null && now.UtcTicks - entry.LastReadTicks >= _feedIdleTime.Ticks;
        return entry.CreatedAt <= now && now < entry.Expires && !isIdleFeed;
    }

    private bool TryCountFeedWithinLimit(string? feed)
    {
        if (feed is null)
        {
            return true;
        }

        if (!_responsesOfFeeds.TryGetValue(feed, out var responses) && _responsesOfFeeds.Count >= options.FeedsFollowed)
        {
            return false;
        }

        _responsesOfFeeds[feed] = responses + 1;
        return true;
    }

    private void EvictOrPromoteOldest()
    {
        var queue = _bytesOnProbation > ProbationBytes ? _probation : _popular;
        var oldest = queue.First!.Value;
        if (oldest.ReadsProtectingFromEviction == 0)
        {
            Remove(oldest);
            return;
        }

        oldest.ReadsProtectingFromEviction--;
        Dequeue(oldest);
        Enqueue(oldest, _popular);
    }

    private void Remove(Entry entry)
    {
        _entries.TryRemove(entry.Key, out _);
        Dequeue(entry);
        if (entry.Response.Feed is { } feed)
        {
            _responsesOfFeeds[feed]--;
            if (_responsesOfFeeds[feed] == 0)
            {
                _responsesOfFeeds.Remove(feed);
            }
        }
    }

    private void Enqueue(Entry entry, LinkedList<Entry> queue)
    {
        entry.QueueNode = queue.AddLast(entry);
        _bytes += entry.SizeInBytes;
        _bytesOnProbation += queue == _probation ? entry.SizeInBytes : 0;
    }

    private void Dequeue(Entry entry)
    {
        var queue = entry.QueueNode!.List!;
        queue.Remove(entry.QueueNode);
        _bytes -= entry.SizeInBytes;
        _bytesOnProbation -= queue == _probation ? entry.SizeInBytes : 0;
    }

    private sealed class Entry(CacheKey key, PreparedResponse response, DateTimeOffset made)
    {
        public CacheKey Key { get; } = key;

        public PreparedResponse Response { get; } = response;

        public DateTimeOffset CreatedAt { get; } = made;

        public DateTimeOffset Expires { get; } = response.Expires ?? StartOfNextMinute(made);

        /// <summary>The body counts twice, for its two compressed forms.</summary>
        public long SizeInBytes { get; } =
            Overhead
            + (2L * response.Representation.Body.Length)
            + (sizeof(char) * (key.Host.Length + key.Target.Length + (response.Links?.Length ?? 0)));

        /// <summary>In ticks, which are written atomically.</summary>
        public long LastReadTicks { get; set; } = made.UtcTicks;

        public int ReadsProtectingFromEviction { get; set; }

        public LinkedListNode<Entry>? QueueNode { get; set; }
    }
}
