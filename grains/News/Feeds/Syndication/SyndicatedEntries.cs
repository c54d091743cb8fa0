using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>
/// Reads feed entries from the read model, with their complete texts and the names of the owner and co-publishers. Leaves out redacted texts.
/// </summary>
internal sealed class SyndicatedEntries(IReadModel readModel) : ISingleton
{
    private const string Entries = $"""
        SELECT e.place AS place, e.stands AS stands, e.returned AS returned, e.update_id AS update_id, e.revision AS revision,
          u.owner AS owner, u.published AS published, u.revised AS revised, u.others AS others, u.topics AS topics, u.tags AS tags,
          u.imported_from AS imported_from, l.body AS via, v.place AS variant, v.language AS language, c.title AS title, c.summary AS summary, c.body AS body,
          a.body AS attached, (SELECT j.at FROM journal j WHERE j.stream = 'feed/f:' || @p0 AND j.version = e.place) AS joined, {StoredPictures.Columns}
        """;

    private const string Texts = """
        JOIN update_row u ON u.id = e.update_id
        JOIN update_variant v ON v.update_id = e.update_id AND v.revision = e.revision
        JOIN content c ON c.stream = 'update/u:' || e.update_id AND c.hash = v.hash AND NOT c.redacted
        LEFT JOIN content l ON l.stream = 'update/u:' || e.update_id AND l.hash = u.link_hash AND NOT l.redacted
        LEFT JOIN content a ON a.stream = 'update/u:' || e.update_id AND a.hash = u.attached AND NOT a.redacted
        LEFT JOIN picture p ON p.id = u.picture
        """;

    /// <summary>The entries of a feed below a position, in its order.</summary>
    public async Task<ImmutableArray<SyndicatedEntry>> Below(FeedId feed, long place, int limit, CancellationToken cancellation) => await Read(
        new(
            $"""
            {Entries} FROM (
              SELECT f.place, f.stands, f.returned, f.update_id, f.revision FROM feed_entry f JOIN update_row p ON p.id = f.update_id
              WHERE f.feed = @p0 AND NOT f.gone AND p.state = 'published' AND (f.stands, f.place) < (@p1, @p2) ORDER BY f.stands DESC, f.place DESC LIMIT @p3) e {Texts}
            """,
            [feed.Value, await FeedEntries.Stands(readModel, feed, place, cancellation), place, (long)limit]),
        cancellation);

    /// <summary>The entries of these updates in a feed.</summary>
    public async Task<ImmutableArray<SyndicatedEntry>> Of(FeedId feed, IReadOnlyCollection<UpdateId> updates, CancellationToken cancellation)
    {
        if (updates.Count == 0)
        {
            return [];
        }

        var wanted = Statements.In(
            """
            SELECT f.place, f.stands, f.returned, f.update_id, f.revision FROM feed_entry f JOIN update_row p ON p.id = f.update_id
            WHERE f.feed = @p0 AND NOT f.gone AND p.state = 'published' AND f.update_id IN
            """,
            updates.Select(it => it.Value), feed.Value);
        return await Read(new($"{Entries} FROM ({wanted.Sql}) e {Texts}", wanted.Values), cancellation);
    }

    /// <summary>Describes updates that were removed: the owner, and the update that each was merged into.</summary>
    public async Task<ImmutableArray<Tombstone>> Tombstones(IReadOnlyCollection<(UpdateId Update, DateTimeOffset When)> gone, CancellationToken cancellation)
    {
        if (gone.Count == 0)
        {
            return [];
        }

        var rows = (await readModel.Query(
            Statements.In("SELECT id, owner, merged_into FROM update_row WHERE id IN", gone.Select(it => it.Update.Value)),
            row => (Id: new UpdateId(row.Text("id")), Owner: new OrganisationId(row.Text("owner")), Into: row.TextOrNull("merged_into")),
            cancellation)).ToDictionary(it => it.Id);
        var names = await Names(rows.Values.Select(it => it.Owner), cancellation);
        return
        [
            .. gone.Select(it => rows.TryGetValue(it.Update, out var row)
                ? new Tombstone(
                    it.Update, it.When, row.Into is { } into ? new(into) : null, new(row.Owner, names.GetValueOrDefault(row.Owner, row.Owner.Value)))
                : new(it.Update, it.When)),
        ];
    }

    /// <summary>The names of organisations. An unknown organisation is represented by its id.</summary>
    public async Task<ImmutableDictionary<OrganisationId, string>> Names(IEnumerable<OrganisationId> ids, CancellationToken cancellation)
    {
        string[] wanted = [.. ids.Select(it => it.Value).Distinct()];
        var names = wanted.Length == 0 ? [] : await readModel.Query(
            Statements.In("SELECT id, profile FROM (SELECT id, profile FROM centre_row UNION ALL SELECT id, profile FROM member_row) party WHERE id IN",
                wanted),
            row => (Id: row.Text("id"), JournalJson.Read<ProfileName>(row.Text("profile")).Name),
            cancellation);
        return names.ToImmutableDictionary(it => new OrganisationId(it.Id), it => it.Name);
    }

    /// <summary>Centres, followed by networks, with the ids of their feeds. Continues after a feed.</summary>
    public async Task<ImmutableArray<NamedFeed>> Named(FeedId? after, int limit, CancellationToken cancellation)
    {
        var centres = after?.Network is null ? await Centres(after?.Centre?.Value ?? "", limit, cancellation) : [];
        return centres.Length == limit ? centres : [.. centres, .. await Networks(after?.Network?.Value ?? "", limit - centres.Length, cancellation)];
    }

    /// <summary>When a centre or network was last created or changed. Uses the last change of each type.</summary>
    public async Task<DateTimeOffset?> NamedChanged(CancellationToken cancellation) => (await readModel.Query(
        $"""
        SELECT at FROM change WHERE seq IN (
          SELECT MAX(seq) FROM change WHERE type = 'centre.created' UNION ALL SELECT MAX(seq) FROM change WHERE type = 'centre.changed'
          UNION ALL SELECT MAX(seq) FROM change WHERE type = 'network.created' UNION ALL SELECT MAX(seq) FROM change WHERE type = 'network.changed')
        ORDER BY seq DESC LIMIT 1
        """,
        row => (DateTimeOffset?)row.Time("at"), cancellation)).SingleOrDefault();

    /// <summary>The name of a feed's centre or network.</summary>
    public async Task<NamedFeed> Named(FeedId feed, CancellationToken cancellation)
    {
        var named = (feed.Centre, feed.Network) switch
        {
            ({ } centre, _) =>
                await readModel.Query($"SELECT profile FROM centre_row WHERE id = {centre.Value}",
                row => Of(feed, JournalJson.Read<CentreProfile>(row.Text("profile"))), cancellation),
            (_, { } network) =>
                await readModel.Query($"SELECT profile FROM network_row WHERE id = {network.Value}",
                row => Of(feed, JournalJson.Read<NetworkProfile>(row.Text("profile"))), cancellation),
            _ => [],
        };
        return named.FirstOrDefault() ?? new(feed, null);
    }

    private Task<ImmutableArray<NamedFeed>> Centres(string after, long limit, CancellationToken cancellation) => readModel.Query(
        $"SELECT id, profile FROM centre_row WHERE id > {after} ORDER BY id LIMIT {limit}",
        row => Of(FeedId.OfCentre(new(row.Text("id"))), JournalJson.Read<CentreProfile>(row.Text("profile"))),
        cancellation);

    private Task<ImmutableArray<NamedFeed>> Networks(string after, long limit, CancellationToken cancellation) => readModel.Query(
        $"SELECT id, profile FROM network_row WHERE id > {after} ORDER BY id LIMIT {limit}",
        row => Of(FeedId.OfNetwork(new(row.Text("id"))), JournalJson.Read<NetworkProfile>(row.Text("profile"))),
        cancellation);

    private static NamedFeed Of(FeedId feed, CentreProfile profile) => new(feed, profile.Name);

    private static NamedFeed Of(FeedId feed, NetworkProfile profile) => new(feed, profile.Name);

    private async Task<ImmutableArray<SyndicatedEntry>> Read(Statement query, CancellationToken cancellation)
    {
        var rows = await readModel.Query(query, Row.Of, cancellation);
        var names = await Names(rows.SelectMany(it => it.Centres), cancellation);
        return [.. rows.GroupBy(it => it.Update).Select(it => it.First().With(it, names)).OrderByDescending(it => (it.Stands, it.Place))];
    }

    /// <summary>The part of a profile that centres and networks have in common.</summary>
    private sealed record ProfileName(string Name);

    private sealed record Row(
        long Place, long Stands, bool HasReturned, UpdateId Update, int Revision, DateTimeOffset Published, DateTimeOffset? Revised,
        ImmutableArray<OrganisationId> Centres, ImmutableArray<string> Topics, ImmutableArray<string> Tags, bool IsImported, string? Via, long Variant,
        SyndicatedText Text, ShownPicture? Picture, Attachments Attached, DateTimeOffset? Joined)
    {
        public static Row Of(IRow row) => new(
            Place: row.Long("place"),
            Stands: row.Long("stands"),
            HasReturned: row.Bool("returned"),
            Update: new(row.Text("update_id")),
            Revision: (int)row.Long("revision"),
            Published: row.Time("published"),
            Revised: row.TimeOrNull("revised"),
            Centres: [
                new(row.Text("owner")),
                .. JournalJson.Read<ImmutableArray<CentreConsent>>(row.Text("others")).Accepted,
            ],
            Topics: JournalJson.Read<ImmutableArray<string>>(row.Text("topics")),
            Tags: JournalJson.Read<ImmutableArray<string>>(row.Text("tags")),
            IsImported: row.TextOrNull("imported_from") is not null,
            Via: row.TextOrNull("via"),
            Variant: row.Long("variant"),
            Text: new(row.Text("language"), row.Text("title"), row.Text("summary"), row.Text("body")),
            Picture: StoredPictures.Of(row),
            Attached: Attachments.Of(row.TextOrNull("attached")),
            Joined: row.TimeOrNull("joined"));

        public SyndicatedEntry With(IEnumerable<Row> variants, ImmutableDictionary<OrganisationId, string> names) => new(
            Place: Place,
            Update: Update,
            Revision: Revision,
            Texts: [.. variants.OrderBy(it => it.Variant).Select(it => it.Text)],
            Published: Published,
            Revised: Revised,
            Centres: [.. Centres.Select(it => new SyndicatedParty(it, names.GetValueOrDefault(it, it.Value)))],
            Topics: Topics,
            Tags: Tags,
            IsImported: IsImported,
            Via: Via,
            Stands: Stands,
            Picture: Picture,
            Returned: HasReturned ? Joined : null)
        {
            Joined = Standing.IsOld(Stands, Place) ? null : Joined,
            Files = Attached.Files,
            Media = Attached.Media,
        };
    }
}
