using NetworkBackend.Activities;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Evaluations;

[GrainType("evaluation-queries"), StatelessWorker, Reentrant]
internal sealed class EvaluationQueries(IReadModel readModel) : Grain, IEvaluationQueries
{
    public Task<ImmutableArray<ComparedResult>> ListResultsForQuestion(
        ComparisonFilter filter,
        ActivityCursor? before,
        int limit,
        CancellationToken cancellation
    ) => readModel.Query(BuildComparisonQuery(filter, before, limit), ReadComparedResult, cancellation);

    /// <summary>
    /// Starts with the label that is likely to be the most selective: a centre has few activities, but most evaluated
    /// activities are reported.
    /// </summary>
    private static Statement BuildComparisonQuery(ComparisonFilter filter, ActivityCursor? before, int limit)
    {
        LabelCriterion[] labels =
        [
            .. LabelCriterion.FromLabels(("series", filter.Series)),
            .. LabelCriterion.DirectCriteriaOf(filter.Selection),
        ];
        var isNarrow = labels is [{ LabelKind: not LabelCriterion.OfKind, LabelValues.Length: 1 }, ..];
        labels = labels.Length == 0 ? [new("all", "")] : labels; // unlisted activities have no such label
        Conditions where = new();
        var sorted = isNarrow ? "l" : "r";
        var from = isNarrow
            ? $"activity_label l JOIN evaluation_result r ON r.question = {where.AddParameter(filter.Question)} AND r.dated = l.dated AND r.activity = l.activity"
            : "evaluation_result r";
        where.Add(
            isNarrow
                ? $"l.kind = {where.AddParameter(labels[0].LabelKind)} AND {labels[0].ColumnInValuesSql("l.value", where)}"
                : $"r.question = {where.AddParameter(filter.Question)}"
        );
        foreach (var label in labels[(isNarrow ? 1 : 0)..])
        {
            where.Add(label.HasLabelSql("activity_label m WHERE m.activity = r.activity", where));
        }

        where.AddIfGiven($"{sorted}.dated >=", filter.Selection.From);
        where.AddIfGiven($"{sorted}.dated <", filter.Selection.To);
        where.AddIfGiven($"({sorted}.dated, {sorted}.activity) <", before?.Dated, before?.Id.Value);

        return where.ToStatement(
            $"""
            SELECT r.activity AS activity, r.dated AS dated, r.answered AS answered, r.counts AS counts, a.owner AS owner, a.others AS others, a.members AS members, a.facts AS facts
            FROM {from} JOIN activity_row a ON a.id = r.activity AND {Conditions.WithoutIndex("a.state = 'reported'")}
            WHERE {where} ORDER BY {sorted}.dated DESC, {sorted}.activity DESC LIMIT {where.AddParameter((long)limit)}
            """
        );
    }

    private static ComparedResult ReadComparedResult(IRow row)
    {
        var profile = JournalJson.Read<ActivityFacts>(row.Text("facts")).Profile;
        var others = JournalJson.Read<ImmutableArray<CentreConsent>>(row.Text("others"));
        var members = JournalJson.Read<ImmutableArray<CentreConsent>>(row.TextOrNull("members") ?? "[]");
        return new(
            Activity: new ActivityId(row.Text("activity")),
            Title: profile.Title,
            Kind: profile.Kind,
            Series: profile.Series,
            Network: profile.Network,
            Organisers:
            [
                .. others
                    .AcceptedIds.Prepend(new OrganisationId(row.Text("owner")))
                    .Except(members.ParticipatingMemberIds),
            ],
            Dated: row.Time("dated"),
            Answered: (int)row.Long("answered"),
            Counts: JournalJson.Read<ImmutableArray<int>>(row.Text("counts"))
        );
    }
}
