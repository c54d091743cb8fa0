using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.OpeningHours;
using Orleans.Concurrency;

namespace NetworkBackend.Centres;

/// <summary>Lists centres and their notifications from the read model.</summary>
[GrainType("centre-queries"), StatelessWorker, Reentrant]
internal sealed class CentreQueries(IReadModel readModel, ExistingCentres existing, TimeProvider clock)
    : Grain,
        ICentreQueries
{
    public static CentreView ToView(OrganisationId id, long version, Centre centre, TimeProvider clock) =>
        new(
            id,
            version,
            centre.Profile!,
            IsTermOver: centre.Profile!.Board?.TermEnds is { } last && Oslo.DayOf(clock.GetUtcNow()) > last,
            centre.Closing
        );

    public async Task<CentreView?> GetForDisplay(OrganisationId centre, CancellationToken cancellation) =>
        (await Shown(new Conditions(("c.id =", centre.Value)), 1, cancellation)).FirstOrDefault();

    public Task<ImmutableArray<CentreView>> ListForDisplay(string? after, int limit, CancellationToken cancellation) =>
        Shown(new Conditions(("c.id >", after)), limit, cancellation);

    public Task<ImmutableArray<CentreView>> List(
        CentreKind? kind,
        string? region,
        bool? closed,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        Conditions where = new(("id >", after), ("kind =", kind?.LowerCaseName()), ("region =", region));
        if (closed is { } isClosed)
        {
            where.Add(Conditions.WithoutIndex(isClosed ? "closing IS NOT NULL" : "closing IS NULL"));
        }

        return readModel.Query(
            where.ToStatement(
                $"SELECT id, version, profile, closing FROM centre_row WHERE {where} ORDER BY id LIMIT {where.AddParameter((long)limit)}"
            ),
            ToView,
            cancellation
        );
    }

    public async Task<ImmutableArray<string>> ListFormerRegions(CancellationToken cancellation) =>
        [.. (await FormerRegions.ReadFormerRegions(readModel, cancellation)).Select(it => it.Region).Distinct()];

    public async Task<bool> HasUpcomingProgramme(OrganisationId centre, CancellationToken cancellation)
    {
        var coming = await readModel.Query(
            $"""
            SELECT id FROM offering_row WHERE owner = {centre.Value} AND state IN ('Published', 'Paused')
            UNION ALL SELECT id FROM activity_row WHERE owner = {centre.Value} AND ends > {clock.GetUtcNow()}
              AND state IN ({ActivityState.Confirmed.LowerCaseName()}, {ActivityState.Open.LowerCaseName()}, {ActivityState.Full.LowerCaseName()}, {ActivityState.Postponed.LowerCaseName()})
            """,
            row => row.Text("id"),
            cancellation
        );
        return !coming.IsEmpty;
    }

    public Task<ImmutableArray<ActivityId>> ListUpcomingActivities(
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT id FROM activity_row WHERE id IN (
                SELECT activity FROM activity_label WHERE kind = 'any.party' AND value = {centre.Value}
                UNION SELECT item FROM mention WHERE organisation = {centre.Value})
              AND (ends > {clock.GetUtcNow()} OR state IN ('proposed', 'postponed'))
            ORDER BY id
            """,
            row => new ActivityId(row.Text("id")),
            cancellation
        );

    public Task<ImmutableArray<OrganisationId>> ListUnknownIds(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    ) => existing.FindUnknownIds(ids, cancellation);

    public Task<ImmutableArray<OrganisationId>> ListClosedIds(
        ImmutableArray<OrganisationId> ids,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            Statements.WithInList(
                "SELECT id FROM centre_row WHERE closing IS NOT NULL AND id IN",
                ids.Select(it => it.Value)
            ),
            row => new OrganisationId(row.Text("id")),
            cancellation
        );

    public async Task<Outcome<ImmutableArray<CentreNotice>>> ListNotices(
        Caller by,
        OrganisationId centre,
        NoticeCursor? after,
        int limit,
        CancellationToken cancellation
    ) => by.MayReadFor(centre) ? await Notices(centre, after, limit, cancellation) : CentreRefusals.NoticesOfOthers;

    /// <summary>Merges one page from each of the four tables of notifications.</summary>
    private Task<ImmutableArray<CentreNotice>> Notices(
        OrganisationId centre,
        NoticeCursor? after,
        int limit,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            new Statement(
                """
                SELECT * FROM (
                  SELECT * FROM (
                    SELECT seq, type, consultation, NULL AS activity, at, sections, NULL AS source, NULL AS update_id, NULL AS webhook FROM notice WHERE centre = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) c
                  UNION ALL SELECT * FROM (
                    SELECT seq, type, NULL AS consultation, activity, at, NULL AS sections, NULL AS source, NULL AS update_id, NULL AS webhook FROM activity_notice WHERE centre = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) a
                  UNION ALL SELECT * FROM (
                    SELECT seq, type, NULL AS consultation, NULL AS activity, at, NULL AS sections, source, update_id, NULL AS webhook FROM source_notice WHERE centre = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) s
                  UNION ALL SELECT * FROM (
                    SELECT seq, type, NULL AS consultation, NULL AS activity, at, NULL AS sections, NULL AS source, NULL AS update_id, webhook FROM webhook_notice
                    WHERE organisation = @p0 AND (seq, type) > (@p1, @p2) ORDER BY seq, type LIMIT @p3) w) n
                ORDER BY seq, type LIMIT @p3
                """,
                [centre.Value, after?.Seq ?? 0, after?.Type ?? "", (long)limit]
            ),
            ReadNotice,
            cancellation
        );

    private Task<ImmutableArray<CentreView>> Shown(Conditions where, int limit, CancellationToken cancellation) =>
        readModel.Query(
            where.ToStatement(
                $"""
                SELECT c.id AS id, c.version AS version, c.profile AS profile, c.closing AS closing, h.hours AS hours
                FROM centre_row c LEFT JOIN opening_hours h ON h.centre = c.id
                WHERE {where} ORDER BY c.id LIMIT {where.AddParameter((long)limit)}
                """
            ),
            row =>
                ToView(row)
                    .WithShownContact(
                        row.TextOrNull("hours") is { } hours ? JournalJson.Read<CentreHours>(hours) : null
                    ),
            cancellation
        );

    private CentreView ToView(IRow row)
    {
        Centre centre = new()
        {
            Profile = JournalJson.Read<CentreProfile>(row.Text("profile")),
            Closing = row.TextOrNull("closing") is { } closing ? JournalJson.Read<CentreClosing>(closing) : null,
        };
        return ToView(new OrganisationId(row.Text("id")), row.Long("version"), centre, clock);
    }

    private static CentreNotice ReadNotice(IRow row) =>
        new(
            Seq: row.Long("seq"),
            Type: row.Text("type"),
            Consultation: row.TextOrNull("consultation") is { } consultation ? new(consultation) : null,
            Activity: row.TextOrNull("activity") is { } activity ? new(activity) : null,
            At: row.Time("at"),
            Sections: row.TextOrNull("sections") is { } sections ? JournalJson.Read<ImmutableArray<int>>(sections) : [],
            Source: row.TextOrNull("source") is { } source ? new(source) : null,
            Update: row.TextOrNull("update_id") is { } update ? new(update) : null,
            Webhook: row.TextOrNull("webhook") is { } webhook ? new(webhook) : null
        );
}
