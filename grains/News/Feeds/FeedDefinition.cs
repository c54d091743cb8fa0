using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Feeds;

/// <summary>
/// Maps a feed's events to read-model rows. Many updates write to a feed without knowing its state, so the database
/// computes what changes with an event. It refuses an event that is older than the row.
/// </summary>
internal sealed class FeedDefinition : IAggregateDefinition<Feed, FeedEvent>
{
    public const string OlderNews = "feed.older_news";

    public const string NoSuchEntry = "feed.no_such_entry";

    private const long MaxPins = IFeedGrain.MostPins;

    public string GrainTypeName => "feed";

    public char KeyPrefix => 'f';

    public Feed InitialState => Feed.Empty;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["feed_row", "feed_entry", DeadlineRows.Table];

    /// <summary>Feeds have no snapshots, because their state is read from rows.</summary>
    public int SnapshotFormatVersion => 2;

    public Feed With(Feed state, FeedEvent change) => state.With(change);

    public string AuditSentence(string id, FeedEvent change) =>
        change switch
        {
            EntryJoined joined => $"added the update {joined.Update} to the feed {id}",
            EntryChanged changed =>
                $"changed the update {changed.Update} in the feed {id} to revision {changed.Revision}",
            EntryLeft left => $"removed the update {left.Update} from the feed {id}",
            EntryPinned pinned =>
                $"pinned the update {pinned.Update} in the feed {id} until {pinned.Until.ToUniversalTime():yyyy-MM-dd'T'HH:mm:ss'Z'}",
            EntryUnpinned unpinned => $"ended the pin of the update {unpinned.Update} in the feed {id}",
            EntryPictureChanged changed => $"changed the picture of the update {changed.Update} in the feed {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>
    /// Only pins in a centre's feed concern an organisation. All other entries follow from updates, which have their
    /// own audit log.
    /// </summary>
    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Feed, FeedEvent> applied) =>
        applied.Change is EntryPinned or EntryUnpinned && new FeedId(applied.Id).Centre is { } centre ? [centre] : [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Feed, FeedEvent> applied) =>
        [
            FeedRowStatement(applied),
            EntryStatement(applied),
            .. applied.Change is EntryJoined or EntryChanged or EntryPictureChanged
                ? []
                : PinExpiryDeadlineStatements(applied.Id),
        ];

    private static Statement FeedRowStatement(AppliedEvent<Feed, FeedEvent> applied) =>
        applied.Change switch
        {
            EntryJoined joined => IncrementCountStatement(applied, joined),
            EntryLeft => Statement.Of(
                $"UPDATE feed_row SET version = {applied.Version}, count = count - 1 WHERE id = {applied.Id}"
            ),
            _ => Statement.Of($"UPDATE feed_row SET version = {applied.Version} WHERE id = {applied.Id}"),
        };

    private static Statement IncrementCountStatement(AppliedEvent<Feed, FeedEvent> applied, EntryJoined joined)
    {
        var membersOf = new FeedId(applied.Id).MembersOf?.Value;
        var upsert = Statement.Of(
            $"""
            INSERT INTO feed_row (id, version, count, last_entry, members_of)
            VALUES ({applied.Id}, {applied.Version}, {1L}, {joined.At}, {membersOf})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, count = feed_row.count + excluded.count, last_entry = excluded.last_entry
            """
        );
        return upsert with { IncrementIndex = 2 };
    }

    /// <summary>Sets the deadline to the time when the next pin expires.</summary>
    private static ImmutableArray<Statement> PinExpiryDeadlineStatements(string feed) =>
        [
            Statement.Of($"DELETE FROM due WHERE stream = {FeedEntries.StreamNameOf(new FeedId(feed))}"),
            Statement.Of(
                $"INSERT INTO due (stream, at) SELECT 'feed/f:' || feed, min(pinned_until) FROM feed_entry WHERE feed = {feed} AND pinned_until IS NOT NULL GROUP BY feed"
            ),
        ];

    private static Statement EntryStatement(AppliedEvent<Feed, FeedEvent> applied) =>
        applied.Change switch
        {
            EntryJoined joined => AddEntryStatement(applied, joined),
            EntryChanged changed => Statement.Of(
                $"""
                UPDATE feed_entry SET seq = {applied.Version}, revision = {changed.Revision}, source = {changed.Source}, changed = {changed.At}
                WHERE feed = {applied.Id} AND update_id = {changed.Update.Value} AND NOT gone AND source < {changed.Source}
                """,
                OlderNews
            ),
            EntryLeft left => Statement.Of(
                $"""
                UPDATE feed_entry SET seq = {applied.Version}, source = {left.Source}, gone = {true}, pinned_until = NULL
                WHERE feed = {applied.Id} AND update_id = {left.Update.Value} AND NOT gone AND source <= {left.Source}
                """,
                OlderNews
            ),
            EntryPinned pinned => Statement.Of(
                $"""
                UPDATE feed_entry SET seq = {applied.Version}, pinned_until = {pinned.Until} WHERE feed = {applied.Id} AND update_id = {pinned.Update.Value} AND NOT gone
                  AND (pinned_until IS NULL OR pinned_until <> {pinned.Until}) AND (SELECT count(*) FROM feed_entry p WHERE p.feed = {applied.Id} AND p.pinned_until IS NOT NULL AND p.update_id <> {pinned.Update.Value}) < {MaxPins}
                """,
                NoSuchEntry
            ),
            EntryUnpinned unpinned => Statement.Of(
                $"""
                UPDATE feed_entry SET seq = {applied.Version}, pinned_until = NULL WHERE feed = {applied.Id} AND update_id = {unpinned.Update.Value} AND pinned_until IS NOT NULL
                """,
                NoSuchEntry
            ),
            EntryPictureChanged changed => Statement.Of(
                $"UPDATE feed_entry SET seq = {applied.Version}, changed = {changed.At} WHERE feed = {applied.Id} AND update_id = {changed.Update.Value} AND NOT gone",
                NoSuchEntry
            ),
            _ => throw new InvalidOperationException($"no row for {applied.Change.GetType().Name}"),
        };

    private static Statement AddEntryStatement(AppliedEvent<Feed, FeedEvent> applied, EntryJoined joined)
    {
        var sortKey = joined.Stands ?? FeedSortKey.Compute(applied.Version);
        return Statement.Of(
            $"""
            INSERT INTO feed_entry (feed, update_id, place, stands, seq, revision, source, gone)
            VALUES ({applied.Id}, {joined.Update.Value}, {applied.Version}, {sortKey}, {applied.Version}, {joined.Revision}, {joined.Source}, {false})
            ON CONFLICT (feed, update_id) DO UPDATE SET place = excluded.place, stands = excluded.stands, seq = excluded.seq, revision = excluded.revision,
              source = excluded.source, gone = excluded.gone, returned = TRUE
            WHERE feed_entry.gone AND feed_entry.source < excluded.source
            """,
            OlderNews
        );
    }
}
