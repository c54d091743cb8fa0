using Microsoft.Extensions.Logging;
using NetworkBackend.Feeds;

namespace NetworkBackend.Updates;

/// <summary>
/// Records an update's changes and the entries of its feeds in one transaction. One instance for each activation.
/// </summary>
internal sealed partial class UpdateFeeds(
    FeedEntries entries,
    WatchedFeeds watched,
    IGrainFactory grains,
    TimeProvider clock,
    ILogger<UpdateFeeds> log
) : IScoped
{
    private static readonly TimeSpan maxWaitForFeed = TimeSpan.FromSeconds(5);

    private readonly Dictionary<(FeedId Feed, DateTimeOffset Published), long> _sortKeys = [];

    public async Task<Outcome<Versioned<Update>>> AppendWithFeedEntries(
        UpdateId id,
        IJournal<Update, UpdateEvent> journal,
        Command command,
        Func<Update, Decision<UpdateEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        ImmutableArray<FeedId> changed = [];
        var outcome = await journal.Record(command, DecideWithEntries, options, cancellation);
        if (outcome.Succeeded)
        {
            await Task.WhenAll(changed.Where(watched.Contains).Select(NotifyWatchers));
        }

        return outcome;

        Decision<UpdateEvent> DecideWithEntries(Update before)
        {
            changed = [];
            var decision = decide(before);
            if (decision.Refusal is not null || decision.Events.IsDefaultOrEmpty)
            {
                return decision;
            }

            var after = before.With(decision.Events);
            changed = [.. FeedChanges.DeriveEvents(id, before, after, 0, default).Select(it => it.Feed)];
            return changed.IsEmpty ? decision : AddEntries(id, before, after, decision, cancellation);
        }
    }

    /// <summary>Notifies the readers of a feed's event stream of a commit. Never throws.</summary>
    public async Task NotifyWatchers(FeedId feed)
    {
        try
        {
            await grains.Feed(feed).WakeLongPolls(CancellationToken.None).WaitAsync(maxWaitForFeed, clock);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotHeard(e, feed);
        }
    }

    private Decision<UpdateEvent> AddEntries(
        UpdateId id,
        Update before,
        Update after,
        Decision<UpdateEvent> decision,
        CancellationToken cancellation
    )
    {
        if (!after.IsBackdated)
        {
            return FeedChanges.AddFeedEventsToDecision(id, before, decision);
        }

        // The position among older entries is read before the append, so that other appends do not wait for the query.
        var published = after.Published!.Value;
        var entered = after.Feeds.Except(before.Feeds);
        ImmutableArray<FeedId> unread = [.. entered.Where(feed => !_sortKeys.ContainsKey((feed, published)))];
        if (!unread.IsEmpty)
        {
            return Decision<UpdateEvent>.After(() => ReadSortKeys(unread, published, cancellation));
        }

        var sortKeys = entered.ToDictionary(feed => feed, feed => _sortKeys[(feed, published)]);
        return FeedChanges.AddFeedEventsToDecision(id, before, decision, sortKeys);
    }

    private async Task ReadSortKeys(
        ImmutableArray<FeedId> feeds,
        DateTimeOffset published,
        CancellationToken cancellation
    )
    {
        foreach (var feed in feeds)
        {
            _sortKeys[(feed, published)] = await entries.SortKeyForOldImport(feed, published, cancellation);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The grain of feed {Feed} is unreachable; its event streams get a change late"
    )]
    private partial void NotHeard(Exception error, FeedId feed);
}
