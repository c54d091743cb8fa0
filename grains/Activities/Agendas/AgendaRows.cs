using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Agendas;

/// <summary>
/// Reads the sources of the agenda from the read model: those with some ids, or all for null. Each comes with its
/// texts, in one statement.
/// </summary>
internal sealed class AgendaRows(IReadModel readModel) : ISingleton
{
    private const string Offerings = """
        SELECT o.id AS id, o.version AS version, o.owner AS owner, o.facts AS facts, o.changed AS changed, t.hash AS hash, t.title AS title, t.body AS body,
          o.declined_house AS declined_house, o.unconfirmed AS unconfirmed
        FROM offering_row o LEFT JOIN content t ON t.stream = 'offering/v:' || o.id AND NOT t.redacted
        """;

    private const string PublicOfferings = $"{Offerings} WHERE o.members_of = ''";

    public async Task<ImmutableArray<CentreWithHours>> LoadCentres(
        IReadOnlyCollection<string>? ids,
        CancellationToken cancellation
    )
    {
        const string Query = """
            SELECT c.id AS id, c.profile AS profile, h.hours AS hours, t.hash AS hash, t.title AS title, t.body AS body,
              (SELECT g.at FROM change g WHERE g.resource = 'centre' AND g.id = c.id ORDER BY g.seq DESC LIMIT 1) AS changed
            FROM centre_row c LEFT JOIN opening_hours h ON h.centre = c.id LEFT JOIN content t ON t.stream = 'hours/o:' || c.id AND NOT t.redacted
            WHERE c.closing IS NULL
            """;
        var found = await readModel.Query(
            RestrictToIds(Query, "c.id", ids),
            row =>
                (
                    Id: row.Text("id"),
                    Profile: row.Text("profile"),
                    Hours: row.TextOrNull("hours"),
                    Changed: row.TimeOrNull("changed"),
                    Text: ReadText(row)
                ),
            cancellation
        );
        return
        [
            .. from rows in found.GroupBy(it => it.Id)
            let row = rows.First()
            let hours = row.Hours is null
                ? null
                : HoursTexts.WithTexts(
                    JournalJson.Read<CentreHours>(row.Hours),
                    LookupByHash(rows.Select(it => it.Text))
                )
            select new CentreWithHours(new OrganisationId(row.Id), JournalJson.Read<CentreProfile>(row.Profile), hours)
            {
                LastChanged = row.Changed ?? default,
            },
        ];
    }

    public Task<ImmutableArray<OfferingView>> LoadOfferings(
        IReadOnlyCollection<string>? ids,
        CancellationToken cancellation
    ) => LoadOfferings(RestrictToIds($"{PublicOfferings} AND o.state = 'Published'", "o.id", ids), cancellation);

    /// <summary>The offerings that take place, also those that only members see, or whose entry is private.</summary>
    public Task<ImmutableArray<OfferingView>> LoadOfferingsOfAnyAudience(
        IReadOnlyCollection<string>? ids,
        CancellationToken cancellation
    )
    {
        const string Query = $"""
            {Offerings}
            WHERE (o.state = 'Published' OR (o.state = 'Draft' AND o.state_before_private = 'Published'))
            """;
        return LoadOfferings(RestrictToIds(Query, "o.id", ids), cancellation);
    }

    /// <summary>The offerings that take a break or have ended, of any audience.</summary>
    public Task<ImmutableArray<OfferingView>> LoadPausedOrEndedOfferings(
        IReadOnlyCollection<string>? ids,
        CancellationToken cancellation
    )
    {
        const string Query = $"{Offerings} WHERE (o.state IN ('Paused', 'Ended') OR o.state_before_private = 'Paused')";
        return LoadOfferings(RestrictToIds(Query, "o.id", ids), cancellation);
    }

    /// <summary>The offerings with dropped dates that have not passed, in any state.</summary>
    public async Task<ImmutableArray<PlacedOffering>> LoadOfferingsWithDroppedDates(
        DateTimeOffset now,
        AgendaSources sources,
        CancellationToken cancellation
    )
    {
        var found = await readModel.Query(
            $"SELECT id, dropped FROM offering_row WHERE dropped_until > {now}",
            row => (row.Text("id"), JournalJson.Read<ImmutableArray<DroppedDate>>(row.Text("dropped"))),
            cancellation
        );
        var dates = found.ToDictionary();
        var offerings = found.IsEmpty
            ? []
            : await LoadOfferings(RestrictToIds(PublicOfferings, "o.id", dates.Keys), cancellation);
        return
        [
            .. offerings.Select(offering => new PlacedOffering(offering, sources.ResolvePlace(offering).VenueCentre)
            {
                DroppedFromSchedule = dates[offering.Id.Value],
            }),
        ];
    }

    private async Task<ImmutableArray<OfferingView>> LoadOfferings(Statement query, CancellationToken cancellation)
    {
        var found = await readModel.Query(
            query,
            row =>
                (
                    Id: row.Text("id"),
                    Version: row.Long("version"),
                    Owner: row.Text("owner"),
                    Facts: row.Text("facts"),
                    Changed: row.Time("changed"),
                    IsHouseDeclined: row.TextOrNull("declined_house") is not null,
                    IsUnconfirmed: row.Bool("unconfirmed"),
                    Text: ReadText(row)
                ),
            cancellation
        );
        return
        [
            .. from rows in found.GroupBy(it => it.Id)
            let row = rows.First()
            let facts = OfferingTexts.WithTexts(
                JournalJson.Read<OfferingFacts>(row.Facts),
                LookupByHash(rows.Select(it => it.Text))
            )
            select new OfferingView(
                new(row.Id),
                row.Version,
                new OrganisationId(row.Owner),
                OfferingState.Published,
                facts,
                row.Changed,
                Years: [],
                Counts: []
            )
            {
                IsHouseDeclined = row.IsHouseDeclined,
                IsUnconfirmed = row.IsUnconfirmed,
            },
        ];
    }

    public Task<ImmutableArray<ActivityView>> LoadActivities(
        IReadOnlyCollection<string>? ids,
        CancellationToken cancellation
    )
    {
        const string Query = $"""
            SELECT {ActivityListQuery.Columns},
              (SELECT n.at FROM change n WHERE n.resource = 'activity' AND n.id = a.id ORDER BY n.seq DESC LIMIT 1) AS last_change
            FROM activity_row a {ActivityListQuery.WithReason}
            WHERE EXISTS (SELECT 1 FROM activity_label l WHERE l.activity = a.id AND l.kind = 'all' AND l.value = '')
            """;
        return readModel.Query(
            RestrictToIds(Query, "a.id", ids),
            row =>
                ActivityQueries.ReadView(row, Caller.Public) with
                {
                    LastPublicChange = row.TimeOrNull("last_change"),
                },
            cancellation
        );
    }

    /// <summary>
    /// The same occurrences with the seats and the reasons of now. Neither a registration nor the erasure of a reason
    /// is a public change.
    /// </summary>
    public async Task<ImmutableArray<Occurrence>> WithCurrentSeats(
        ImmutableArray<Occurrence> occurrences,
        CancellationToken cancellation
    )
    {
        string[] ids =
        [
            .. occurrences
                .Select(it => it.Activity)
                .OfType<ActivityView>()
                .Where(it => it.Reason is not null || it.State == ActivityState.Open)
                .Select(it => it.Id.Value)
                .Distinct(),
        ];
        if (ids.Length == 0)
        {
            return occurrences;
        }

        var found = await readModel.Query(
            Statements.WithInList(
                $"SELECT a.id AS id, a.pools AS pools, c.body AS reason FROM activity_row a {ActivityListQuery.WithReason} WHERE a.id IN",
                ids
            ),
            row =>
                (
                    Id: row.Text("id"),
                    Pools: JournalJson.Read<ImmutableArray<PoolView>>(row.Text("pools")),
                    Reason: row.TextOrNull("reason")
                ),
            cancellation
        );
        var current = found.ToDictionary(it => it.Id);
        return [.. occurrences.Select(Refresh)];

        Occurrence Refresh(Occurrence occurrence)
        {
            if (occurrence.Activity is not { } activity || !current.TryGetValue(activity.Id.Value, out var row))
            {
                return occurrence;
            }

            var showsOwnReason = occurrence is { IsCancelled: true, Reason: { } reason } && reason == activity.Reason;
            return occurrence with
            {
                Activity = activity with { Pools = row.Pools, Reason = row.Reason },
                Reason = showsOwnReason ? row.Reason : occurrence.Reason,
            };
        }
    }

    private static Statement RestrictToIds(string query, string key, IReadOnlyCollection<string>? ids) =>
        ids is null ? new(query, []) : Statements.WithInList($"{query} AND {key} IN", ids);

    private static StoredText? ReadText(IRow row) =>
        row.TextOrNull("hash") is { } hash ? new(hash, row.Text("title"), "", row.Text("body")) : null;

    private static Func<string, StoredText?> LookupByHash(IEnumerable<StoredText?> texts) =>
        texts.OfType<StoredText>().ToDictionary(it => it.Hash).GetValueOrDefault;
}
