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
    /// <summary>
    /// Ends an attempt until the sort keys are read, and reaches no caller. An empty decision would store the command's
    /// id, so that the next attempt counted as a repetition.
    /// </summary>
    private static readonly Refusal sortKeysNotRead = UpdateRefusals.WrittenMeanwhile with
    {
        Detail = "The update's position in its feeds has not been read yet.",
    };

    private static readonly TimeSpan maxWaitForFeed = TimeSpan.FromSeconds(5);

    private readonly Dictionary<(FeedId Feed, DateTimeOffset Published), long> _sortKeys = [];

    public async Task<Outcome<Versioned<Update>>> RecordWithFeedEntries(
        UpdateId id,
        IJournal<Update, UpdateEvent> journal,
        Command command,
        Func<Update, Decision<UpdateEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            ImmutableArray<FeedId> changed = [],
                unknown = [];
            Update? published = null;
            var outcome = await journal.Record(command, Decide, options, cancellation);
            if (outcome.Succeeded)
            {
                await Task.WhenAll(changed.Where(watched.Contains).Select(NotifyWatchers));
            }

            if (outcome.Succeeded || unknown.IsEmpty)
            {
                return outcome;
            }

            foreach (var feed in unknown)
            {
                _sortKeys[(feed, published!.Published!.Value)] = await entries.SortKeyForOldImport(
                    feed,
                    published.Published.Value,
                    cancellation
                );
            }

            Decision<UpdateEvent> Decide(Update before)
            {
                changed = [];
                unknown = [];
                var decision = decide(before);
                if (decision.Refusal is not null || decision.Events.IsDefaultOrEmpty)
                {
                    return decision;
                }

                var after = before.With(decision.Events);
                published = after;
                changed = [.. FeedChanges.DeriveEvents(id, before, after, 0, default).Select(it => it.Feed)];
                if (changed.IsEmpty)
                {
                    return decision;
                }

                // The position among older entries is read before the append, so that other appends do not wait for the
                // query.
                var late = after.IsBackdated ? after.Feeds.Except(before.Feeds) : [];
                unknown = [.. late.Where(feed => !_sortKeys.ContainsKey((feed, after.Published!.Value)))];
                if (!unknown.IsEmpty)
                {
                    return sortKeysNotRead;
                }

                var stands = after.IsBackdated
                    ? late.ToDictionary(feed => feed, feed => _sortKeys[(feed, after.Published!.Value)])
                    : null;
                return FeedChanges.AddFeedEventsToDecision(id, before, decision, stands);
            }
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

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The grain of feed {Feed} is unreachable; its event streams get a change late"
    )]
    private partial void NotHeard(Exception error, FeedId feed);
}
