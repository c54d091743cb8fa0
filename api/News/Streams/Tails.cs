using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Streams;

/// <summary>The streams that clients of this gateway follow. Each exists once, while it has clients.</summary>
internal sealed class Tails(IGrainFactory grains, ILogger<StreamTail> log) : ISingleton
{
    private readonly Dictionary<(FeedId? Feed, string? Language), StreamTail> _tails = [];

    /// <summary>
    /// The events of a feed in a language, or of all public changes. The caller must call <see cref="Unsubscribe"/>
    /// afterwards.
    /// </summary>
    public StreamTail Subscribe(FeedId? feed, string? language)
    {
        lock (_tails)
        {
            if (!_tails.TryGetValue((feed, language), out var tail))
            {
                tail = feed is { } feedId ? new FeedTail(feedId, language, grains, log) : new ChangeTail(grains, log);
                _tails.Add((feed, language), tail);
                tail.StartReading();
            }

            tail.ClientCount++;
            return tail;
        }
    }

    public void Unsubscribe(FeedId? feed, string? language)
    {
        lock (_tails)
        {
            var tail = _tails[(feed, language)];
            if (--tail.ClientCount == 0)
            {
                _tails.Remove((feed, language));
                tail.Dispose();
            }
        }
    }

    private sealed class ChangeTail(IGrainFactory grains, ILogger<StreamTail> log) : StreamTail(log)
    {
        private static readonly TimeSpan pollInterval = TimeSpan.FromMilliseconds(250);

        public override Task<long> GetLastStoredSequence(CancellationToken cancellation) =>
            grains.ChangeQueries.GetLastPosition(cancellation);

        public override async Task<ImmutableArray<Frame>> ReadStoredEvents(
            long after,
            CancellationToken cancellation
        ) =>
            [
                .. (await grains.ChangeQueries.ListPublicAfter(after, [], Batch, cancellation)).Select(it =>
                    Frame.From(it.Seq, it.Type, ChangeResponse.From(it))
                ),
            ];

        /// <summary>
        /// Polls for changes, because any silo can write them without a signal. One poll serves all clients, and it
        /// ends with the last one.
        /// </summary>
        protected override Task WaitForPossibleNewEvents(CancellationToken cancellation) =>
            Task.Delay(pollInterval, cancellation);
    }

    private sealed class FeedTail(FeedId feed, string? language, IGrainFactory grains, ILogger<StreamTail> log)
        : StreamTail(log)
    {
        private long _version = -1;

        public override async Task<long> GetLastStoredSequence(CancellationToken cancellation) =>
            (await grains.Feed(feed).GetNewestEntries(cancellation)).Version;

        public override async Task<ImmutableArray<Frame>> ReadStoredEvents(long after, CancellationToken cancellation)
        {
            var changes = await grains.FeedQueries.ListChanges(feed, after, Batch, cancellation);
            return [.. changes.Select(it => it.IsAway ? RemovalFrame(it.Entry) : EntryFrame(it.Entry))];
        }

        protected override async Task WaitForPossibleNewEvents(CancellationToken cancellation)
        {
            var window = await grains
                .Feed(feed)
                .GetNewestEntriesWhenChanged(_version, cancellation)
                .WaitAsync(cancellation);
            _version = window?.Version ?? _version;
        }

        private static Frame RemovalFrame(FeedEntry entry) =>
            Frame.From(entry.Seq, "gone", new RemovedEntry(entry.Seq, entry.Update), entry.Update.Value);

        private Frame EntryFrame(FeedEntry entry) =>
            Frame.From(entry.Seq, "entry", FeedEntryResponse.Of(feed, entry, language), entry.Update.Value);
    }
}
