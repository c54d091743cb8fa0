using System.Collections.Immutable;
using NetworkBackend.Journals;

namespace NetworkBackend.Feeds;

/// <summary>
/// Caches the newest and the pinned entries of a feed. A request first reads the changes since the cached version, so it does not matter which process made
/// them. One read runs at a time, and callers share it. One instance for each activation.
/// </summary>
internal sealed class FeedNewest(FeedEntries entries, TimeProvider clock) : IScoped
{
    /// <summary>How long before a call of <see cref="Announced"/> the read that answers it can have begun.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(500);

    private const int MostChanges = 200;

    private ImmutableArray<FeedEntry> _newest;
    private ImmutableArray<FeedEntry> _pinned;
    private bool _isWhole;
    private long _version;
    private long _count;
    private Task<FeedWindow> _reading = Task.FromResult(new FeedWindow(0, 0, [], true, []));
    private FeedWindow? _last;
    private long _lastBegan;

    /// <summary>The highest position in the event log at which a change was announced.</summary>
    private long _announced;

    /// <summary>The cache includes all changes up to this position.</summary>
    private long _included;

    /// <summary>The number of announcements without a position, and how many of them the cache includes.</summary>
    private long _changes;
    private long _changesSeen;

    /// <summary>The cached version; -1 before the first read.</summary>
    public long Version => _last?.Version ?? -1;

    /// <summary>The newest entries, including everything that was committed before this call.</summary>
    public Task<FeedWindow> Get(FeedId feed, CancellationToken cancellation) => Get(feed, () => false, cancellation);

    /// <summary>
    /// The newest entries, including every change that was announced before this call. A read that began just before can have them already: all changes of one
    /// commit then need one read between them, not two.
    /// </summary>
    public Task<FeedWindow> Announced(FeedId feed, CancellationToken cancellation)
    {
        var (position, changes) = (_announced, _changes);
        return Get(feed, () => _last is not null && _included >= position && _changesSeen >= changes && clock.GetElapsedTime(_lastBegan) < Grace, cancellation);
    }

    /// <summary>Announces a committed change, with a position in the event log that its transaction wrote, if that is known.</summary>
    public void Changed(long? position = null)
    {
        _announced = Math.Max(_announced, position ?? 0);
        _changes += position is null ? 1 : 0;
    }

    /// <summary>True if the last read returned this version, and includes every announced change.</summary>
    public bool IsAt(long version) => _last?.Version == version && IncludesAnnounced;

    private bool IncludesAnnounced => _changesSeen == _changes && _included >= _announced;

    private async Task<FeedWindow> Get(FeedId feed, Func<bool> isCacheEnough, CancellationToken cancellation)
    {
        if (!isCacheEnough() && !_reading.IsCompleted)
        {
            await ((Task)_reading).WaitAsync(cancellation)
                .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            cancellation.ThrowIfCancellationRequested();
        }

        // A read that runs now began after this call.
        return isCacheEnough() ? _last! : await (_reading.IsCompleted ? _reading = Read(feed) : _reading).WaitAsync(cancellation);
    }

    private async Task<FeedWindow> Read(FeedId feed)
    {
        var (began, announced, changes) = (clock.GetTimestamp(), _announced, _changes);
        try
        {
            _last = await ReadRows(feed);
            (_lastBegan, _included, _changesSeen) = (began, Math.Max(_included, announced), changes);
        }
        catch (StorageException) when (_last is not null && IncludesAnnounced)
        {
            // While the database is unavailable, entries without a known change can still be served.
        }

        return _last;
    }

    /// <summary>Reads what has changed. Every event of a feed changes an entry, so that the last changed entry has the version of the feed.</summary>
    private async Task<FeedWindow> ReadRows(FeedId feed)
    {
        if (!_newest.IsDefault && await entries.News(feed, _version, MostChanges, CancellationToken.None) is { Changed.Length: < MostChanges } news)
        {
            if (!news.Changed.IsEmpty)
            {
                Take(news.Changed);
                _count = news.Count;
            }

            // The cache shrinks as entries leave the feed. It is loaded again when it is half empty.
            if (_isWhole || _newest.Length >= IFeedGrain.WindowSize / 2)
            {
                _included = Math.Max(_included, news.Position);
                return new(_version, _count, _newest, _isWhole, _pinned);
            }
        }

        // The version is read first, so the entries are at least as new as the version says.
        (var version, _count) = await entries.Version(feed, CancellationToken.None);
        await Load(feed, version);
        return new(_version, _count, _newest, _isWhole, _pinned);
    }

    private void Take(ImmutableArray<(FeedEntry Entry, bool IsAway)> changed)
    {
        var floor = _isWhole || _newest.IsEmpty ? default : Order(_newest[^1]);
        var updates = changed.Select(it => it.Entry.Update).ToHashSet();
        FeedEntry[] merged =
        [
            .. _newest.Where(it => !updates.Contains(it.Update))
                .Concat(changed.Where(it => !it.IsAway && Order(it.Entry).CompareTo(floor) >= 0).Select(it => it.Entry))
                .OrderByDescending(Order),
        ];
        _pinned =
        [
            .. _pinned.Where(it => !updates.Contains(it.Update))
                .Concat(changed.Where(it => !it.IsAway && it.Entry.PinnedUntil is not null).Select(it => it.Entry))
                .OrderByDescending(Order),
        ];
        _isWhole = _isWhole && merged.Length <= IFeedGrain.WindowSize;
        _newest = [.. merged.Take(IFeedGrain.WindowSize)];
        _version = changed[^1].Entry.Seq;
    }

    private static (long, long) Order(FeedEntry it) => (it.Stands, it.Place);

    private async Task Load(FeedId feed, long version)
    {
        var newest = await entries.Below(feed, long.MaxValue, IFeedGrain.WindowSize + 1, CancellationToken.None);
        _pinned = await entries.Pinned(feed, CancellationToken.None);
        (_newest, _isWhole) = ([.. newest.Take(IFeedGrain.WindowSize)], newest.Length <= IFeedGrain.WindowSize);
        _version = version;
    }
}
