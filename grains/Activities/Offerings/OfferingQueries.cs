using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Deadlines;
using Orleans.Concurrency;

namespace NetworkBackend.Offerings;

[GrainType("offering-queries"), StatelessWorker, Reentrant]
internal sealed class OfferingQueries(
    IReadModel readModel,
    AgendaSourcesCopy copy,
    Selector selector,
    TimeProvider clock
) : Grain, IOfferingQueries
{
    private const int AtOnce = 500;

    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    public Task<ImmutableArray<OfferingView>> List(
        Caller by,
        OrganisationId? centre,
        string? after,
        int limit,
        CancellationToken cancellation
    ) => ReadPage(by, centre, withFigures: true, after, limit, cancellation);

    /// <remarks>
    /// The whole country has a few thousand, so they are checked one by one, by the same rule as in the agenda.
    /// </remarks>
    public async Task<ImmutableArray<OfferingView>> ListBySelection(
        Caller by,
        Selection selection,
        bool withFigures,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var criteria = await selector.CriteriaFor(selection, cancellation);
        OrganisationId? centre = selection.Centres is [var onlyOrganisation] ? onlyOrganisation : null;
        List<OfferingView> offerings = [];
        for (var size = limit; ; size = AtOnce)
        {
            var page = await ReadPage(by, centre, withFigures, after, size, cancellation);
            offerings.AddRange(page.Where(offering => criteria.All(it => it.IsMetBy(offering))));
            if (offerings.Count >= limit || page.Length < size)
            {
                return [.. offerings.Take(limit)];
            }

            after = page[^1].Id.Value;
        }
    }

    public async Task<ImmutableArray<OfferingView>> ListUnended(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(centre))
        {
            return [];
        }

        var found = await readModel.Query(
            $"SELECT * FROM offering_row WHERE owner = {centre.Value} AND state <> 'Ended' ORDER BY id",
            row => ReadRow(row, withFigures: true),
            cancellation
        );
        return await WithTextsAndCounts(found, by, cancellation);
    }

    public async Task<OfferingDays> ListWithDates(
        Caller by,
        OrganisationId centre,
        DateTimeOffset from,
        int days,
        int limit,
        CancellationToken cancellation
    )
    {
        List<OfferingView> offerings = [];
        ImmutableArray<OfferingView> page;
        do
        {
            page = await List(by, centre, offerings.LastOrDefault()?.Id.Value, AtOnce, cancellation);
            offerings.AddRange(page);
        } while (page.Length == AtOnce);

        var sources = await copy.CurrentDirectory(cancellation);
        var first = Oslo.DayOf(from);
        var now = clock.GetUtcNow();
        var occurrences = offerings.SelectMany(offering =>
            Agenda
                .OccurrencesInPeriod(
                    [sources.ResolvePlace(offering)],
                    sources.ActivitiesReplacingDatesOf(offering),
                    sources.DatesReplacedByActivities,
                    new Period(first, first.AddDays(days)),
                    now
                )
                .Where(occurrence => occurrence.Ends > from)
                .Take(limit)
        );
        return new([.. occurrences.OrderBy(it => it.Starts)], [.. offerings]);
    }

    private async Task<ImmutableArray<OfferingView>> ReadPage(
        Caller by,
        OrganisationId? centre,
        bool withFigures,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var reader = by is { Organisation: { } organisation, Role: >= Role.Reader } ? organisation.Value : "";
        var own = by.IsOperator ? centre?.Value ?? "" : reader;
        Conditions where = new(("o.owner =", centre?.Value), ("o.id >", after ?? ""));
        where.Add(
            $"""
            (o.owner = {where.AddParameter(
                own
            )} OR (o.state IN ('Published', 'Paused') AND (o.members_of = '' OR EXISTS (
              SELECT 1 FROM membership_row r WHERE r.member = {where.AddParameter(reader)}
                AND r.state = 'active' AND o.members_of LIKE '%,' || r.network || ',%'))))
            """
        );
        var found = await readModel.Query(
            where.ToStatement(
                $"SELECT * FROM offering_row o WHERE {where} ORDER BY o.id LIMIT {where.AddParameter((long)limit)}"
            ),
            row => ReadRow(row, withFigures),
            cancellation
        );
        return await WithTextsAndCounts(found, by, cancellation);
    }

    private static (OfferingView View, ImmutableArray<OfferingCount> Counts) ReadRow(IRow row, bool withFigures) =>
        (
            new(
                new OfferingId(row.Text("id")),
                row.Long("version"),
                new OrganisationId(row.Text("owner")),
                Enum.Parse<OfferingState>(row.Text("state")),
                JournalJson.Read<OfferingFacts>(row.Text("facts")),
                row.Time("changed"),
                Years: [],
                Counts: []
            )
            {
                IsHouseDeclined = row.TextOrNull("declined_house") is not null,
                IsUnconfirmed = row.Bool("unconfirmed"),
                IsPrivate =
                    row.Text("state") == nameof(OfferingState.Draft)
                    && row.TextOrNull("state_before_private") is not null,
            },
            withFigures ? JournalJson.Read<ImmutableArray<OfferingCount>>(row.Text("counts")) : []
        );

    /// <summary>
    /// The offerings with their texts, which are stored beside the event log, and with the numbers that the caller may
    /// see.
    /// </summary>
    private async Task<ImmutableArray<OfferingView>> WithTextsAndCounts(
        ImmutableArray<(OfferingView View, ImmutableArray<OfferingCount> Counts)> stored,
        Caller by,
        CancellationToken cancellation
    )
    {
        if (stored.IsEmpty)
        {
            return [];
        }

        // Without statistics and the range, PostgreSQL expects 200 streams to have all texts, and reads them all.
        const string Sql = """
            SELECT stream, hash, title, body FROM content
            WHERE NOT redacted AND stream > 'offering/' AND stream < 'offering0' AND stream IN
            """;
        var texts = await readModel.Query(
            Statements.WithInList(Sql, stored.Select(it => $"offering/v:{it.View.Id}")),
            row =>
                (
                    Key: (row.Text("stream"), row.Text("hash")),
                    Text: new StoredText(row.Text("hash"), row.Text("title"), "", row.Text("body"))
                ),
            cancellation
        );
        var known = texts.ToDictionary(it => it.Key, it => it.Text);
        var views = stored.Select(offering =>
            offering.View with
            {
                Facts = OfferingTexts.WithTexts(offering.View.Facts, hash =>
                    known.GetValueOrDefault(($"offering/v:{offering.View.Id}", hash))
                ),
                Years = OfferingCounts.PastYearTotals(offering.Counts, Today),
                Counts = OfferingCounts.VisibleTo(by, offering.View.Owner, offering.Counts),
            }
        );
        return [.. views];
    }
}
