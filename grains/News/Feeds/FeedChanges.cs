using NetworkBackend.Shared.Audit;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>
/// Derives the events of feeds from those of an update. Both are recorded in one transaction
/// (docs/design/feeds.md#feeds-change-with-their-updates). Pure.
/// </summary>
internal static class FeedChanges
{
    private static readonly FeedDefinition definition = new();

    /// <summary>The events of feeds after a change of an update; empty if no feed shows a difference.</summary>
    /// <param name="id">The update.</param>
    /// <param name="before">Its state before the change.</param>
    /// <param name="after">Its state now.</param>
    /// <param name="version">Its version now.</param>
    /// <param name="at">The time of the change.</param>
    /// <param name="stands">
    /// The sort keys of an imported update that was published long ago, for the feeds that it joins.
    /// </param>
    public static ImmutableArray<(FeedId Feed, FeedEvent Change)> DeriveEvents(
        UpdateId id,
        Update before,
        Update after,
        long version,
        DateTimeOffset at,
        IReadOnlyDictionary<FeedId, long>? stands = null
    )
    {
        var previousFeeds = before.Feeds;
        var currentFeeds = after.Feeds;
        if (previousFeeds.SetEquals(currentFeeds) && LooksTheSameInFeeds(before, after))
        {
            return [];
        }

        // A revision has its own time.
        DateTimeOffset? changedAt = before.Revision == after.Revision ? at : null;
        FeedEvent Shown(FeedId feed) =>
            previousFeeds.Contains(feed)
                ? new EntryChanged(id, version, after.Revision, changedAt)
                : new EntryJoined(id, version, after.Revision, at, stands is null ? null : stands[feed]);

        return
        [
            .. currentFeeds
                .Select(feed => (feed, Shown(feed)))
                .Concat(
                    previousFeeds.Except(currentFeeds).Select(feed => (feed, (FeedEvent)new EntryLeft(id, version)))
                )
                .OrderBy(it => it.feed.Value, StringComparer.Ordinal),
        ];
    }

    /// <summary>Adds the events of feeds to a decision about an update, so that both are recorded together.</summary>
    public static Decision<UpdateEvent> AddFeedEventsToDecision(
        UpdateId id,
        Update before,
        Decision<UpdateEvent> decision,
        IReadOnlyDictionary<FeedId, long>? stands = null
    )
    {
        if (decision.Refusal is not null || decision.Events.IsDefaultOrEmpty)
        {
            return decision;
        }

        var after = decision.Events.Aggregate(before, (it, change) => it.With(change));
        return decision with
        {
            SharedEvents = (version, at) =>
                [
                    .. DeriveEvents(id, before, after, version, at, stands)
                        .Select(it => ToSharedEvent(it.Feed, it.Change, Caller.System, at)),
                ],
        };
    }

    /// <summary>The event as a shared one, because many writers append to a feed.</summary>
    public static SharedEvent ToSharedEvent(FeedId feed, FeedEvent change, Caller by, DateTimeOffset at) =>
        new(
            FeedEntries.StreamNameOf(feed),
            EventJson<FeedEvent>.NameOf(change),
            EventJson<FeedEvent>.Write(change),
            by,
            version =>
            {
                AppliedEvent<Feed, FeedEvent> applied = new(feed.Value, change, Feed.Empty, Feed.Empty, version, at);
                return
                [
                    .. definition.ReadModelRows(applied),
                    .. AuditRows.InsertStatements(definition.AffectedOrganisations(applied), by.Organisation?.Value),
                ];
            }
        );

    /// <summary>
    /// False if an entry has to change in its feeds. They also show the names of the centres that accepted.
    /// </summary>
    private static bool LooksTheSameInFeeds(Update before, Update after) =>
        after.Feeds.IsEmpty
        || (
            before.Revision == after.Revision
            && before.Hashes.Picture == after.Hashes.Picture
            && before.Hashes.Attached == after.Hashes.Attached
            && before.IsLinkErased == after.IsLinkErased
            && before.ImportOrigin?.Source == after.ImportOrigin?.Source
            && before.UnredactedTexts.Length == after.UnredactedTexts.Length
            && before.AcceptedCentres.SequenceEqual(after.AcceptedCentres)
        );
}
