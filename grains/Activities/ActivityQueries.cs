using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Activities;

[GrainType("activity-queries"), StatelessWorker, Reentrant]
internal sealed class ActivityQueries(IReadModel readModel) : Grain, IActivityQueries
{
    public Task<ImmutableArray<ActivityView>> List(Caller by, ActivityFilter filter, ActivityCursor? before, int limit, CancellationToken cancellation) =>
        readModel.Query(new ActivityListQuery(by, filter, before, limit).Statement, row => View(row, by), cancellation);

    public Task<ImmutableArray<AttendanceCount>> Attendance(AttendanceFilter filter, CancellationToken cancellation) =>
        readModel.Query(new AttendanceQuery(filter).Statement, AttendanceQuery.View, cancellation);

    public static ActivityView View(IRow row, Caller by)
    {
        OrganisationId owner = new(row.Text("owner"));
        var (facts, others) = (JournalJson.Read<ActivityFacts>(row.Text("facts")), JournalJson.Read<ImmutableArray<CentreConsent>>(row.Text("others")));
        var isFull = by.MayReadFor(owner) || others.Parties.Any(by.MayReadFor);
        var exactPools = ActivityViews.ReadsParticipants(by, others.Accepted.Prepend(owner)) ? row.TextOrNull("exact_pools") : null;
        return new(
            Id: new(row.Text("id")),
            Revision: (int)row.Long("revision"),
            State: row.Value<ActivityState>("state"),
            Owner: owner,
            Profile: facts.Profile,
            Format: row.Value<ActivityFormat>("format"),
            Starts: facts.Times.Starts,
            Ends: facts.Times.Ends,
            Period: facts.Times.Period,
            Programme: facts.Programme,
            Organisers: others.Shown(owner, isFull),
            Pools: JournalJson.Read<ImmutableArray<PoolView>>(exactPools ?? row.Text("pools")),
            Rules: JournalJson.Read<SeatRules>(row.Text("rules")),
            Reason: row.TextOrNull("reason"),
            Created: row.Time("created"),
            Changed: row.Time("changed"),
            Sequence: (int)row.Long("sequence"),
            Dated: ActivityRows.Dated(facts.Times),
            IsFull: isFull)
        {
            IsUnlisted = facts.IsUnlisted,
            CertificateAfter = facts.CertificateAfter,
            Days = PlannedDays.Of(facts.Times, facts.Programme),
            Welcome = facts.Welcome,
            MovedFrom = facts.MovedFrom,
        };
    }
}

/// <summary>
/// Builds the query for a list: only what the caller may see, paginated by keyset, driven by the label that is likely to be the most selective.
/// </summary>
internal sealed class ActivityListQuery
{
    /// <summary>What <see cref="ActivityQueries.View"/> reads of the row <c>a</c>, joined <see cref="WithReason"/>.</summary>
    public const string Columns = """
        a.id AS id, a.revision AS revision, a.state AS state, a.owner AS owner, a.facts AS facts, a.format AS format, a.rules AS rules, a.others AS others,
        a.pools AS pools, a.exact_pools AS exact_pools, a.created AS created, a.changed AS changed, a.sequence AS sequence, c.body AS reason
        """;

    public const string WithReason = "LEFT JOIN content c ON c.stream = 'activity/a:' || a.id AND c.hash = a.reason_hash AND NOT c.redacted";

    public ActivityListQuery(Caller by, ActivityFilter filter, ActivityCursor? beyond, int limit)
    {
        var (order, isBeyond) = filter.IsSoonestFirst ? ("ASC", ">") : ("DESC", "<");
        var seesMore = by.IsOperator || (filter.Centre is { } centre && by.MayReadFor(centre));
        (string Kind, string? Value)[] selected =
        [
            ("offering", filter.Offering?.Value), ("series", filter.Series), ("network", filter.Network?.Value),
            (seesMore ? "party" : "centre", filter.Centre?.Value),
            ("state", filter.State?.Word()),
            ("kind", filter.Kind?.Word()),
        ];
        // A single state is a label like the others. An activity has exactly one state, so several states never return it twice.
        ImmutableArray<string> states = filter.States.IsDefaultOrEmpty ? [] : [.. filter.States.Select(it => it.Word())];
        (string Kind, string[] Values)[] labels =
        [
            .. selected.Where(it => it.Value is not null).Select(it => (it.Kind, (string[])[it.Value!])),
            .. states.IsEmpty ? [] : new[] { ("state", states.ToArray()) },
        ];
        Conditions where = new();
        foreach (var (label, i) in labels.DefaultIfEmpty((Kind: "all", Values: [""])).Select((label, i) => (label, i)))
        {
            var row = i == 0 ? 'l' : 'm';
            var values = string.Join(", ", label.Values.Select(where.Value));
            var has = $"{row}.kind = {where.Value($"{(seesMore ? "any." : "")}{label.Kind}")} AND {row}.value IN ({values})";
            where.Add(i == 0 ? has : $"EXISTS (SELECT 1 FROM activity_label m WHERE m.activity = l.activity AND {has})");
        }

        where.When("l.dated >=", filter.From);
        where.When("l.dated <", filter.To);
        where.When($"(l.dated, l.activity) {isBeyond}", beyond?.Dated, beyond?.Id.Value);

        Statement = where.Of(
            $"""
            SELECT {Columns}
            FROM (SELECT l.dated, l.activity FROM activity_label l WHERE {where} ORDER BY l.dated {order}, l.activity {order} LIMIT {where.Value((long)limit)}) p
            JOIN activity_row a ON a.id = p.activity
            {WithReason}
            ORDER BY p.dated {order}, p.activity {order}
            """);
    }

    public Statement Statement { get; }
}
