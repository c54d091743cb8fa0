using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>
/// Records an update's changes and the entries of its feeds in one transaction. Returns when no gateway serves an older version of these feeds. One
/// instance for each activation.
/// </summary>
internal sealed partial class UpdateFeeds(FeedEntries entries, IGrainFactory grains, TimeProvider clock, ILogger<UpdateFeeds> log) : IScoped
{
    private readonly Dictionary<(FeedId Feed, DateTimeOffset Published), long> _stands = [];

    public async Task<Outcome<Versioned<Update>>> Record(
        UpdateId id, IJournal<Update, UpdateEvent> journal, Command command, Func<Update, Decision<UpdateEvent>> decide, AppendExtras extras,
        CancellationToken cancellation)
    {
        while (true)
        {
            ImmutableArray<FeedId> changed = [], unknown = [];
            Update? published = null;
            var outcome = await journal.Record(command, Decide, extras, cancellation);
            if (outcome.Succeeded)
            {
                await Task.WhenAll(changed.Select(feed => HaveShown(feed, id, outcome.Position)));
            }

            if (outcome.Succeeded || unknown.IsEmpty)
            {
                return outcome;
            }

            foreach (var feed in unknown)
            {
                _stands[(feed, published!.Published!.Value)] = await entries.StandsSince(feed, published.Published.Value, cancellation);
            }

            Decision<UpdateEvent> Decide(Update before)
            {
                (changed, unknown) = ([], []);
                var decision = decide(before);
                if (decision.Refusal is not null || decision.Events.IsDefaultOrEmpty)
                {
                    return decision;
                }

                var after = published = decision.Events.Aggregate(before, (it, change) => it.With(change));
                changed = [.. FeedChanges.Of(id, before, after, 0, default).Select(it => it.Feed)];
                if (changed.IsEmpty)
                {
                    return decision;
                }

                // The position among older entries is read before the append, so that other appends do not wait for the query.
                var late = after.IsLate ? after.Feeds.Except(before.Feeds) : [];
                unknown = [.. late.Where(feed => !_stands.ContainsKey((feed, after.Published!.Value)))];
                if (!unknown.IsEmpty)
                {
                    return UpdateRefusals.WrittenMeanwhile;
                }

                var stands = after.IsLate ? late.ToDictionary(feed => feed, feed => _stands[(feed, after.Published!.Value)]) : null;
                return FeedChanges.With(id, before, decision, stands);
            }
        }
    }

    /// <summary>Waits until every gateway has the new version. If the feed's grain is unreachable, waits until all leases from before have expired.</summary>
    /// <param name="feed">The feed.</param>
    /// <param name="update">The update whose entry has changed.</param>
    /// <param name="position">A position in the event log that the transaction of the change wrote.</param>
    public async Task HaveShown(FeedId feed, UpdateId update, long position)
    {
        var recorded = clock.GetTimestamp();
        try
        {
            await grains.Feed(feed).Hear(position, CancellationToken.None).WaitAsync(IFeedGrain.Lease, clock);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotHeard(e, feed, update);
            var left = IFeedGrain.Lease + FeedNewest.Grace - clock.GetElapsedTime(recorded);
            await Task.Delay(left > TimeSpan.Zero ? left : TimeSpan.Zero, clock); // until the last lease on a read from before the commit has expired
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "The grain of feed {Feed} is unreachable after a change of {Update}; waiting until no gateway serves the old version")]
    private partial void NotHeard(Exception error, FeedId feed, UpdateId update);
}
