using NetworkBackend.Selections;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Activities;

[GrainType("activity-queries"), StatelessWorker, Reentrant]
internal sealed class ActivityQueries(IReadModel readModel, Selector selector) : Grain, IActivityQueries
{
    public async Task<ImmutableArray<ActivityView>> List(
        Caller by,
        ActivityFilter filter,
        ActivityCursor? before,
        int limit,
        CancellationToken cancellation
    )
    {
        ActivityListQuery query = new(
            by,
            filter,
            await selector.CriteriaFor(filter.Selection, cancellation),
            before,
            limit
        );
        return await readModel.Query(query.SelectStatement, row => ReadView(row, by), cancellation);
    }

    public Task<ImmutableArray<AttendanceCount>> ListAttendanceCounts(
        AttendanceFilter filter,
        CancellationToken cancellation
    ) => readModel.Query(new AttendanceQuery(filter).CountStatement, AttendanceQuery.ReadCount, cancellation);

    public static ActivityView ReadView(IRow row, Caller by)
    {
        OrganisationId owner = new(row.Text("owner"));
        var facts = JournalJson.Read<ActivityFacts>(row.Text("facts"));
        var others = JournalJson.Read<ImmutableArray<CentreConsent>>(row.Text("others"));
        var members = JournalJson.Read<ImmutableArray<CentreConsent>>(row.TextOrNull("members") ?? "[]");
        var isFull =
            by.MayReadFor(owner) || others.AcceptedOrInvitedIds.Concat(members.AcceptedOrInvitedIds).Any(by.MayReadFor);
        return new(
            Id: new ActivityId(row.Text("id")),
            Revision: (int)row.Long("revision"),
            State: row.ReadEnum<ActivityState>("state"),
            Owner: owner,
            Profile: facts.Profile,
            Format: row.ReadEnum<ActivityFormat>("format"),
            Starts: facts.Times.Starts,
            Ends: facts.Times.Ends,
            Period: facts.Times.Period,
            Programme: facts.Programme,
            Organisers: others.VisibleConsentsIncludingOwner(owner, isFull),
            Pools: JournalJson.Read<ImmutableArray<PoolView>>(row.Text("pools")),
            Rules: JournalJson.Read<SeatRules>(row.Text("rules")),
            Reason: row.TextOrNull("reason"),
            Created: row.Time("created"),
            Changed: row.Time("changed"),
            Sequence: (int)row.Long("sequence"),
            Dated: ActivityRows.SortDate(facts.Times),
            IsFull: isFull
        )
        {
            Members = members.VisibleConsents(isFull),
            IsUnlisted = facts.IsUnlisted,
            CertificateAfter = facts.CertificateAfter,
            Days = PlannedDays.Of(facts.Times, facts.Programme),
            CourseDays = PlannedDays.CourseDays(facts),
            Welcome = facts.Welcome,
            MovedFrom = facts.MovedFrom,
            SignUpUntil = facts.SignUpUntil,
            SignUpCloses = PlannedDays.SignUpClosesAt(facts),
            LastStart = PlannedDays.DayStartTimes(facts).LastOrDefault(),
            PeriodEnds = PlannedDays.EndOfPeriod(facts.Times),
            History = row.TextOrNull("history") is { } history ? JournalJson.Read<CourseHistory>(history) : null,
            Doubts = row.TextOrNull("doubts") is { } doubts
                ? JournalJson.Read<ActivityDoubts>(doubts)
                : ActivityDoubts.None,
            Declined = JournalJson.Read<ImmutableArray<OrganisationId>>(row.TextOrNull("declined") ?? "[]"),
        };
    }
}

/// <summary>
/// Builds the query for a list: only what the caller may see, paginated by keyset, driven by the label that is likely
/// to be the most selective.
/// </summary>
internal sealed class ActivityListQuery
{
    /// <summary>
    /// What <see cref="ActivityQueries.ReadView"/> reads of the row <c>a</c>, joined <see cref="WithReason"/>.
    /// </summary>
    public const string Columns = """
        a.id AS id, a.revision AS revision, a.state AS state, a.owner AS owner, a.facts AS facts, a.format AS format, a.rules AS rules, a.others AS others, a.members AS members,
        a.pools AS pools, a.history AS history, a.created AS created, a.changed AS changed, a.sequence AS sequence, c.body AS reason,
        a.doubts AS doubts, a.declined AS declined
        """;

    public const string WithReason =
        "LEFT JOIN content c ON c.stream = 'activity/a:' || a.id AND c.hash = a.reason_hash AND NOT c.redacted";

    public ActivityListQuery(
        Caller by,
        ActivityFilter filter,
        ImmutableArray<LabelCriterion> selected,
        ActivityCursor? beyond,
        int limit
    )
    {
        var (order, isBeyond) = filter.IsSoonestFirst ? ("ASC", ">") : ("DESC", "<");
        var centres = filter.Centre is { } centre
            ? [centre]
            : filter.Selection.Centres.AddRange(filter.Selection.Members);
        var seesMore = by.IsOperator || (!centres.IsEmpty && centres.All(by.MayReadFor));
        LabelCriterion[] labels =
        [
            .. LabelCriterion.FromLabels(
                ("offering", filter.Offering?.Value),
                ("series", filter.Series),
                ("network", filter.Network?.Value),
                ("centre", filter.Centre?.Value)
            ),
            .. selected,
            .. LabelCriterion.FromLabels(
                ("state", filter.State?.LowerCaseName()),
                ("kind", filter.Kind?.LowerCaseName())
            ),
            .. filter.States.IsDefaultOrEmpty
                ? []
                : new LabelCriterion[] { new("state", [.. filter.States.Select(it => it.LowerCaseName())]) },
        ];
        Conditions where = new();
        foreach (var (i, label) in labels.DefaultIfEmpty(new LabelCriterion("all", "")).Index())
        {
            var kind = (seesMore, label.LabelKind) switch
            {
                (true, LabelCriterion.Centre or LabelCriterion.Member) => "any.party",
                (true, _) => $"any.{label.LabelKind}",
                _ => label.LabelKind,
            };
            where.Add(
                i == 0
                    ? $"l.kind = {where.AddParameter(kind)} AND {label.ColumnInValuesSql("l.value", where)}"
                    : (label with { LabelKind = kind }).HasLabelSql(
                        "activity_label m WHERE m.activity = l.activity",
                        where
                    )
            );
        }

        if (!seesMore && !labels.Any(it => it.AdmitsMemberOnlyItems))
        {
            where.Add(
                $"(SELECT 1 FROM activity_label m WHERE m.activity = l.activity AND m.kind = '{LabelCriterion.Centre}' LIMIT 1) IS NOT NULL"
            );
        }

        if (filter.EndsAfter is { } time)
        {
            var after = where.AddParameter(time.ToUniversalTime());
            where.Add(
                Conditions.WithoutIndex(
                    $"l.dated > {after} OR l.activity IN (SELECT id FROM activity_row WHERE ends > {after})"
                )
            );
        }

        where.AddIfGiven("l.dated >=", filter.From ?? filter.Selection.From);
        where.AddIfGiven("l.dated <", filter.To ?? filter.Selection.To);
        where.AddIfGiven($"(l.dated, l.activity) {isBeyond}", beyond?.Dated, beyond?.Id.Value);

        // An activity can have several values of the first label.
        var distinct = labels is [{ LabelValues.Length: > 1 }, ..] ? "DISTINCT " : "";
        SelectStatement = where.ToStatement(
            $"""
            SELECT {Columns}
            FROM (SELECT {distinct}l.dated, l.activity FROM activity_label l WHERE {where}
              ORDER BY l.dated {order}, l.activity {order} LIMIT {where.AddParameter((long)limit)}) p
            JOIN activity_row a ON a.id = p.activity
            {WithReason}
            ORDER BY p.dated {order}, p.activity {order}
            """
        );
    }

    public Statement SelectStatement { get; }
}
