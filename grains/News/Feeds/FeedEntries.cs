using NetworkBackend.Centres;
using NetworkBackend.Pictures;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds;

/// <summary>The one reader of a feed's entries, with or without bodies. Withdrawn updates are left out.</summary>
internal sealed class FeedEntries(IReadModel readModel) : ISingleton
{
    private const string Columns = $"""
        SELECT e.place AS place, e.stands AS stands, e.seq AS seq, e.update_id AS update_id, e.revision AS revision,
          e.pinned_until AS pinned_until, (e.gone OR u.state <> 'published') AS away, u.owner AS owner,
          u.published AS published, u.revised AS revised, u.others AS others, u.topics AS topics, u.tags AS tags,
          u.imported_from AS imported_from, v.language AS language, c.title AS title, c.summary AS summary,
          {StoredPictures.Columns}, {AnnouncementSources.PublicColumns}
        """;

    private const string Bodies = """
        , e.returned AS returned, e.changed AS changed, c.body AS body,
          (SELECT l.body FROM content l WHERE l.stream = 'update/u:' || e.update_id AND l.hash = u.link_hash AND NOT l.redacted) AS via,
          (SELECT a.body FROM content a WHERE a.stream = 'update/u:' || e.update_id AND a.hash = u.attached AND NOT a.redacted) AS attached,
          (SELECT j.at FROM journal j WHERE j.stream = 'feed/f:' || @p0 AND j.version = e.place) AS joined
        """;

    /// <summary>
    /// Entries are chosen and limited before anything is joined. Otherwise a planner without statistics begins with all
    /// published updates. An entry leaves in the transaction that withdraws its update, and loses its pin then.
    /// </summary>
    private const string OfAllFeeds = """
        SELECT e.place, e.stands, e.seq, e.update_id, e.revision, e.gone, e.pinned_until, e.returned, e.changed FROM feed_entry e
        """;

    private const string Entries = $"{OfAllFeeds} WHERE e.feed = @p0";
    private const string Present = $"{Entries} AND NOT e.gone";
    private const string NewestFirst = "ORDER BY e.stands DESC, e.place DESC";

    /// <summary>A subquery for each entry keeps the planner on the feed's index, which a join would not.</summary>
    private const string WithoutActivities =
        "AND (SELECT n.announced_activity IS NULL FROM update_row n WHERE n.id = e.update_id)";

    /// <summary>
    /// Without statistics, PostgreSQL expects fewer entries than the limit, and sorts them all. If a subquery hides the
    /// limit, it follows the index. Repeat the limit outside, so that joins are planned for few rows.
    /// </summary>
    private const string Top = $"{NewestFirst} LIMIT (SELECT @p1)";

    /// <summary>
    /// Both parts of a text's key come from the variant. If they come from two tables, PostgreSQL looks up the hash
    /// alone, and reads every update that has the same text.
    /// </summary>
    private const string Texts = """
        LEFT JOIN update_row u ON u.id = e.update_id
        LEFT JOIN update_variant v ON v.update_id = e.update_id AND v.revision = e.revision
        LEFT JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND NOT c.redacted
        LEFT JOIN picture p ON p.id = u.picture
        ORDER BY e.stands DESC, e.place DESC, v.place
        """;

    /// <summary>
    /// Every centre, with the top entry of its feed, and again with the most recently published one. Subqueries find
    /// both by index; with a join, PostgreSQL would read all entries. The limit is never reached: without statistics,
    /// PostgreSQL assumes hundreds of centres and reads all updates for them, and a hidden limit makes it expect a
    /// tenth.
    /// </summary>
    private const string Centres = $"""
        SELECT c.id AS centre, c.profile AS profile, v.place AS variant,
          e.place AS place, e.stands AS stands, e.seq AS seq, e.update_id AS update_id, e.revision AS revision, e.pinned_until AS pinned_until, u.imported_from AS imported_from, u.owner AS owner, u.published AS published,
          u.revised AS revised, u.others AS others, u.topics AS topics, u.tags AS tags, v.language AS language, t.title AS title, t.summary AS summary, {StoredPictures.Columns},
          {AnnouncementSources.PublicColumns}
        FROM (SELECT o.id AS id, o.profile AS profile,
            (SELECT n.update_id FROM feed_entry n
              WHERE n.feed = 'centres/' || o.id AND NOT n.gone
                AND (SELECT p.state = 'published' FROM update_row p WHERE p.id = n.update_id)
              ORDER BY n.stands DESC, n.place DESC LIMIT 1) AS newest
          FROM centre_row o
          UNION ALL SELECT o.id, o.profile,
            (SELECT l.update_id FROM update_label l WHERE l.kind = 'centre' AND l.value = o.id
                AND (SELECT NOT n.gone FROM feed_entry n
                  WHERE n.feed = 'centres/' || o.id AND n.update_id = l.update_id)
                AND (SELECT p.state = 'published' FROM update_row p WHERE p.id = l.update_id)
              ORDER BY l.dated DESC, l.update_id DESC LIMIT 1)
          FROM centre_row o LIMIT (SELECT 1000000)) c
        LEFT JOIN feed_entry e ON e.feed = 'centres/' || c.id AND e.update_id = c.newest
        LEFT JOIN update_row u ON u.id = e.update_id
        LEFT JOIN update_variant v ON v.update_id = e.update_id AND v.revision = e.revision
        LEFT JOIN content t ON t.stream = 'update/u:' || v.update_id AND t.hash = v.hash AND NOT t.redacted
        LEFT JOIN picture p ON p.id = u.picture
        """;

    /// <summary>An update is in few feeds, so its entries are found by its id.</summary>
    private static readonly string ofUpdates =
        $"{OfAllFeeds} WHERE {Conditions.WithoutIndex("e.feed = @p0")} AND e.update_id IN";

    /// <summary>Updates that were published within this time are sorted as in the feed.</summary>
    private static readonly TimeSpan atOnce = TimeSpan.FromSeconds(1);

    /// <summary>Entries below a position, newest first, without bodies.</summary>
    public async Task<ImmutableArray<FeedEntry>> ListOlderEntries(
        FeedId feed,
        long place,
        int limit,
        CancellationToken cancellation
    )
    {
        var rows = await ListOlderEntries(
            new FeedQuery(feed, Selection.All, new FeedCursor(place), limit),
            withBodies: false,
            cancellation
        );
        return [.. rows.Select(it => it.Entry)];
    }

    /// <summary>The entries of a whole feed after a cursor, newest first.</summary>
    public async Task<ImmutableArray<EntryRow>> ListOlderEntries(
        FeedQuery query,
        bool withBodies,
        CancellationToken cancellation
    )
    {
        var place = query.After?.Place ?? long.MaxValue;
        var stands = await SortKeyAt(readModel, query.Feed, place, cancellation);
        var filter = query.WithoutActivities ? WithoutActivities : "";
        Statement wanted = new(
            $"{Present} {filter} AND (e.stands, e.place) < (@p1, @p2) {NewestFirst} LIMIT @p3",
            [query.Feed.Value, stands, place, (long)query.Limit]
        );
        return (await ReadEntryRows(wanted, withBodies, cancellation)).RemoveAll(it => it.HasLeftFeed);
    }

    /// <summary>The entries of these updates, in their order.</summary>
    public async Task<ImmutableArray<EntryRow>> ListByUpdates(
        FeedId feed,
        ImmutableArray<UpdateId> updates,
        bool withBodies,
        CancellationToken cancellation
    )
    {
        if (updates.IsEmpty)
        {
            return [];
        }

        // The limit keeps the databases from walking the whole feed for the sake of its order.
        var wanted = Statements.WithInList(ofUpdates, updates.Select(it => it.Value), feed.Value);
        var rows = await ReadEntryRows(
            wanted with
            {
                Sql = $"{wanted.Sql} LIMIT {updates.Length}",
            },
            withBodies,
            cancellation
        );
        return [.. rows.Where(it => !it.HasLeftFeed).OrderBy(it => updates.IndexOf(it.Entry.Update))];
    }

    /// <summary>The newest and the pinned entries, exactly as of one version.</summary>
    public async Task<FeedWindow> ReadNewestAndPinnedEntries(FeedId feed, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            {Columns}, r.version AS feed_version, r.count AS feed_count
            FROM (SELECT version, count FROM feed_row WHERE id = @p0) r LEFT JOIN (
              SELECT * FROM (SELECT * FROM ({Present} {Top}) head LIMIT @p1) newest
              UNION SELECT * FROM ({Entries} AND e.pinned_until IS NOT NULL {NewestFirst} LIMIT @p2) pinned) e ON TRUE
            {Texts}
            """;
        var rows = await readModel.Query(
            new Statement(Sql, [feed.Value, limit + 1L, (long)IFeedGrain.MostPins]),
            row =>
                (
                    Version: row.Long("feed_version"),
                    Count: row.Long("feed_count"),
                    Variant: row.TextOrNull("update_id") is null ? null : ReadLanguageVariantRow(row, withBodies: false)
                ),
            cancellation
        );
        var merged = await AddGalleries(
            [.. MergeLanguageVariants(rows.Select(it => it.Variant).OfType<EntryRow>())],
            cancellation
        );
        var entries = merged.Where(it => !it.HasLeftFeed).Select(it => it.Entry).ToArray();
        var (version, count, _) = rows.FirstOrDefault();
        var pinned = entries.Where(it => it.PinnedUntil is not null);
        return new(version, count, [.. entries.Take(limit)], IsWhole: merged.Length <= limit, [.. pinned]);
    }

    /// <inheritdoc cref="IFeedQueries.ListNewestWithoutActivities"/>
    public async Task<ImmutableArray<FeedEntry>> NewestWithoutActivities(
        ImmutableArray<FeedId> feeds,
        int limit,
        CancellationToken cancellation
    )
    {
        // The feeds are the parameters after @p0 and @p1.
        var parameters = Enumerable.Range(2, feeds.Length);
        var tops = parameters.Select(parameter =>
            $"""
                SELECT update_id FROM (SELECT update_id FROM (
                  SELECT e.update_id FROM feed_entry e WHERE e.feed = @p{parameter} AND NOT e.gone {WithoutActivities} {Top}) head
                  LIMIT @p1) newest
                """
        );

        // The limit keeps the databases from walking the whole feed for the sake of its order.
        var wanted = $"{ofUpdates} ({string.Join(" UNION ", tops)}) LIMIT {feeds.Length * limit}";
        Statement query = new(
            $"{Columns} FROM ({wanted}) e {Texts}",
            [FeedId.All.Value, (long)limit, .. feeds.Select(it => it.Value)]
        );
        var variants = await readModel.Query(
            query,
            row => ReadLanguageVariantRow(row, withBodies: false),
            cancellation
        );
        return [.. MergeLanguageVariants(variants).Where(it => !it.HasLeftFeed).Select(it => it.Entry)];
    }

    /// <summary>The places of the newest entries, newest first.</summary>
    public Task<ImmutableArray<long>> NewestEntryPlaces(FeedId feed, long limit, CancellationToken cancellation) =>
        readModel.Query(
            new Statement(
                $"SELECT e.place AS place FROM feed_entry e WHERE e.feed = @p0 AND NOT e.gone {Top}",
                [feed.Value, limit]
            ),
            row => row.Long("place"),
            cancellation
        );

    /// <summary>
    /// The sort key of the entry at a position, also if the entry has left. An update that joins again gets a new
    /// position, and then only the event log has the old one.
    /// </summary>
    private static async Task<long> SortKeyAt(
        IReadModel readModel,
        FeedId feed,
        long place,
        CancellationToken cancellation
    )
    {
        if (place == long.MaxValue)
        {
            return place;
        }

        var there = await readModel.Query(
            $"SELECT stands FROM feed_entry WHERE feed = {feed.Value} AND place = {place}",
            row => row.Long("stands"),
            cancellation
        );
        if (there is [var stands])
        {
            return stands;
        }

        var joined = await FeedEventAtPlace(readModel, feed, place, cancellation) as EntryJoined;
        return joined?.Stands ?? FeedSortKey.Compute(place);
    }

    /// <summary>The name of a feed's stream in the event log.</summary>
    public static string StreamNameOf(FeedId feed) => $"feed/{GrainAccess.Key('f', feed.Value)}";

    /// <summary>
    /// Entries that changed after a version of the feed, in the order of the changes, also those that left.
    /// </summary>
    public async Task<ImmutableArray<EntryRow>> ChangedSince(
        FeedId feed,
        long version,
        int limit,
        CancellationToken cancellation
    )
    {
        Statement wanted = new(
            $"SELECT * FROM ({Entries} AND e.seq > @p1 ORDER BY e.seq LIMIT (SELECT @p2)) head LIMIT @p2", // as in Top
            [feed.Value, version, (long)limit]
        );
        var changed = await ReadEntryRows(wanted, withBodies: false, cancellation);
        return [.. changed.OrderBy(it => it.Entry.Seq)];
    }

    /// <summary>Every centre by id, with the newest entry of its feed if there is one.</summary>
    public async Task<
        ImmutableArray<(OrganisationId Id, CentreProfile Profile, FeedEntry? Newest)>
    > CentresWithNewestEntry(CancellationToken cancellation)
    {
        var rows = await readModel.Query(
            new Statement(Centres, []),
            row =>
                (
                    Id: row.Text("centre"),
                    Profile: row.Text("profile"),
                    Variant: row.LongOrNull("variant"),
                    Newest: row.TextOrNull("update_id") is null ? null : ReadEntry(row),
                    Text: ReadEntryText(row)
                ),
            cancellation
        );
        var centres = rows.OrderBy(it => it.Id, StringComparer.Ordinal).ThenBy(it => it.Variant).GroupBy(it => it.Id);
        var newest = ImmutableArray.CreateBuilder<(OrganisationId, CentreProfile, FeedEntry?)>();
        foreach (var centre in centres)
        {
            List<FeedEntry> entries = [];
            foreach (var variants in centre.Where(it => it.Newest is not null).GroupBy(it => it.Newest!.Update))
            {
                var texts = variants.DistinctBy(it => it.Variant).Select(it => it.Text).OfType<EntryText>();
                entries.Add(variants.First().Newest! with { Texts = [.. texts] });
            }

            var profile = JournalJson.Read<CentreProfile>(centre.First().Profile);
            newest.Add((new(centre.Key), profile, Newest(entries)));
        }

        return newest.ToImmutable();
    }

    /// <summary>The most recently published entry, unless the top one is as new.</summary>
    private static FeedEntry? Newest(List<FeedEntry> entries)
    {
        var top = entries.MaxBy(it => (it.Stands, it.Place));
        var last = entries.MaxBy(it => it.Published);
        return last?.Published - top?.Published > atOnce ? last : top;
    }

    /// <summary>The current version of a feed, and the number of its entries.</summary>
    public async Task<(long Version, long Count)> ReadVersionAndCount(FeedId feed, CancellationToken cancellation)
    {
        var rows = await readModel.Query(
            $"SELECT version, count FROM feed_row WHERE id = {feed.Value}",
            row => (row.Long("version"), row.Long("count")),
            cancellation
        );
        return rows.SingleOrDefault();
    }

    /// <summary>The state of an update in the feed; null if it was never there.</summary>
    public async Task<EntryPresence?> FindEntryPresence(FeedId feed, UpdateId update, CancellationToken cancellation)
    {
        var rows = await readModel.Query(
            $"SELECT source, gone FROM feed_entry WHERE feed = {feed.Value} AND update_id = {update.Value}",
            row => new EntryPresence(row.Long("source"), !row.Bool("gone")),
            cancellation
        );
        return rows.SingleOrDefault();
    }

    /// <summary>The state of the feed, with its pins.</summary>
    public async Task<Feed> ReadState(FeedId feed, CancellationToken cancellation) =>
        new()
        {
            Pins = await readModel.Query(
                $"SELECT update_id, pinned_until FROM feed_entry WHERE feed = {feed.Value} AND pinned_until IS NOT NULL ORDER BY stands, place",
                row => new Pin(new UpdateId(row.Text("update_id")), row.Time("pinned_until")),
                cancellation
            ),
        };

    /// <summary>The sort key in a feed for an imported update that was published elsewhere long ago.</summary>
    public async Task<long> SortKeyForOldImport(
        FeedId feed,
        DateTimeOffset published,
        CancellationToken cancellation
    ) => FeedSortKey.Compute(await VersionAt(feed, published, cancellation), published);

    private static async Task<FeedEvent?> FeedEventAtPlace(
        IReadModel readModel,
        FeedId feed,
        long place,
        CancellationToken cancellation
    )
    {
        var recorded = await readModel.Query(
            $"SELECT type, payload FROM journal WHERE stream = {StreamNameOf(feed)} AND version = {place}",
            row => EventJson<FeedEvent>.Read(row.Text("type"), row.Text("payload")),
            cancellation
        );
        return recorded.SingleOrDefault();
    }

    /// <summary>The version of a feed at a time, by binary search in its event log.</summary>
    private async Task<long> VersionAt(FeedId feed, DateTimeOffset at, CancellationToken cancellation)
    {
        var earlier = 0L;
        var later = (await ReadVersionAndCount(feed, cancellation)).Version + 1;
        for (var next = 1L; later - earlier > 1; next = (earlier + later) / 2) // starts at the first version, because most updates are older than the feed
        {
            var recorded = await readModel.Query(
                $"SELECT at FROM journal WHERE stream = {StreamNameOf(feed)} AND version = {next}",
                row => row.Time("at"),
                cancellation
            );
            (earlier, later) = recorded is [var time] && time <= at ? (next, later) : (earlier, next);
        }

        return earlier;
    }

    private async Task<ImmutableArray<EntryRow>> ReadEntryRows(
        Statement wanted,
        bool withBodies,
        CancellationToken cancellation
    )
    {
        var query = wanted with { Sql = $"{Columns}{(withBodies ? Bodies : "")} FROM ({wanted.Sql}) e {Texts}" };
        var variants = await readModel.Query(query, row => ReadLanguageVariantRow(row, withBodies), cancellation);
        return await AddGalleries([.. MergeLanguageVariants(variants)], cancellation);
    }

    private async Task<ImmutableArray<EntryRow>> AddGalleries(
        ImmutableArray<EntryRow> rows,
        CancellationToken cancellation
    )
    {
        var pictured = rows.Where(it => it.Entry.Picture is not null).Select(it => it.Entry.Update);
        var galleries = await GalleryRows.ReadGalleries(readModel, pictured, cancellation);
        return galleries.Count == 0
            ? rows
            : [.. rows.Select(it => it with { Entry = it.Entry with { Gallery = [.. galleries[it.Entry.Update]] } })];
    }

    /// <summary>The database has a row for each language of an entry.</summary>
    private static IEnumerable<EntryRow> MergeLanguageVariants(IEnumerable<EntryRow> variants) =>
        variants.GroupBy(it => it.Entry.Update).Select(it => it.Aggregate(AddLanguageVariant));

    private static EntryRow AddLanguageVariant(EntryRow row, EntryRow variant)
    {
        var entry = row.Entry with { Texts = row.Entry.Texts.AddRange(variant.Entry.Texts) };
        var body = row.DocumentBody is null
            ? null
            : row.DocumentBody with
            {
                MarkdownBodies = row.DocumentBody.MarkdownBodies.AddRange(variant.DocumentBody!.MarkdownBodies),
            };
        return row with { Entry = entry, DocumentBody = body };
    }

    private static EntryRow ReadLanguageVariantRow(IRow row, bool withBodies)
    {
        var entry = ReadEntry(row) with { Texts = ReadEntryText(row) is { } text ? [text] : [] };
        return new(entry, HasLeftFeed: row.Bool("away"), withBodies ? EntryBody.Of(row) : null);
    }

    private static FeedEntry ReadEntry(IRow row)
    {
        OrganisationId owner = new(row.Text("owner"));
        var others = JournalJson.Read<ImmutableArray<CentreConsent>>(row.Text("others"));
        return new(
            Place: row.Long("place"),
            Seq: row.Long("seq"),
            Update: new(row.Text("update_id")),
            Revision: (int)row.Long("revision"),
            Texts: [],
            Published: row.TimeOrNull("published") ?? default, // unpublished updates are marked as away and never shown
            Revised: row.TimeOrNull("revised"),
            Owner: owner,
            Centres: [owner, .. others.AcceptedIds],
            Topics: JournalJson.Read<ImmutableArray<string>>(row.Text("topics")),
            Tags: JournalJson.Read<ImmutableArray<string>>(row.Text("tags")),
            PinnedUntil: row.TimeOrNull("pinned_until"),
            IsImported: row.TextOrNull("imported_from") is not null,
            Stands: row.Long("stands"),
            Picture: StoredPictures.ReadShownPicture(row)
        )
        {
            Members = [.. others.ParticipatingMemberIds],
            Announces = AnnouncementSources.ReadAnnouncedItem(row),
        };
    }

    private static EntryText? ReadEntryText(IRow row) =>
        row.TextOrNull("language") is { } language && row.TextOrNull("title") is { } title
            ? new(language, title, row.TextOrNull("summary") ?? "")
            : null;
}
