using NetworkBackend.Changes;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Evaluations;

/// <summary>Maps an evaluation's events to state and read-model rows.</summary>
internal sealed class EvaluationDefinition : IAggregateDefinition<Evaluation, EvaluationEvent>
{
    public string GrainTypeName => "evaluation";

    public char KeyPrefix => 'a';

    public Evaluation InitialState => Evaluation.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["evaluation_result", "change", DeadlineRows.Table];

    public EventTexts TextLocations { get; } = EventTexts.FromJsonPaths("reason");

    public int SnapshotFormatVersion => 2;

    public Evaluation With(Evaluation state, EvaluationEvent change) => state.With(change);

    /// <summary>A snapshot holds a hash for each free-text answer, so the interval grows with their number.</summary>
    public int EventsBetweenSnapshots(Evaluation state) => Math.Max(100, state.Answered / 10);

    public string AuditSentence(string id, EvaluationEvent change) =>
        change switch
        {
            EvaluationPlanned => $"planned the evaluation of the activity {id}",
            EvaluationCodesMade made => $"created {made.Count} codes for the evaluation of the activity {id}",
            EvaluationAnswered => $"answered the evaluation of the activity {id}",
            EvaluationClosed => $"closed the evaluation of the activity {id}",
            EvaluationRedacted { Hidden: not null } =>
                $"erased a name from any hidden answers that had it in the evaluation of the activity {id}",
            EvaluationRedacted { Replacement: not null } =>
                $"erased words of an answer in the evaluation of the activity {id}",
            EvaluationRedacted => $"erased answers in the evaluation of the activity {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>Hides individual answers. Only the totals are ever shown.</summary>
    public EvaluationEvent WithoutSensitiveFields(EvaluationEvent change) =>
        change switch
        {
            EvaluationAnswered => new EvaluationAnswered([]),
            EvaluationRedacted redacted => redacted with
            {
                Hashes = [],
                Replacement = redacted.Replacement is null ? null : "",
                Hidden = redacted.Hidden?.Clear(),
            },
            _ => change,
        };

    public IEnumerable<EvaluationEvent> RepeatedErasureEvents(RepeatedErasure<Evaluation, EvaluationEvent> erased) =>
        [new EvaluationRedacted(erased.ErasedTextHashes, erased.Reason.Body)];

    /// <summary>Empty, because the caller's organisation always finds its own changes.</summary>
    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Evaluation, EvaluationEvent> applied) => [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Evaluation, EvaluationEvent> applied) =>
        [
            .. applied.Change is EvaluationClosed closed ? ResultStatements(applied, closed.Dated) : [],
            .. PublicChangeStatements(applied),
            .. DeadlineRows.RowsForChange(
                $"evaluation/a:{applied.Id}",
                applied.Before.ClosingDueAt,
                applied.After.ClosingDueAt
            ),
        ];

    /// <summary>
    /// The public change events: the questions, and the end of the evaluation. Never that somebody answered.
    /// </summary>
    private static ImmutableArray<Statement> PublicChangeStatements(
        AppliedEvent<Evaluation, EvaluationEvent> applied
    ) =>
        applied.Change switch
        {
            EvaluationPlanned { IsPublic: true } =>
            [
                PublicChanges.InsertPublicChangeStatement(
                    "evaluation.changed",
                    "evaluation",
                    applied.Id,
                    applied.After.Version,
                    applied.At
                ),
            ],
            EvaluationClosed { IsPublic: true } =>
            [
                PublicChanges.InsertPublicChangeStatement(
                    "evaluation.closed",
                    "evaluation",
                    applied.Id,
                    applied.After.Version,
                    applied.At
                ),
            ],
            _ => [],
        };

    /// <summary>
    /// The results for comparisons between activities: common questions with a scale that have enough answers.
    /// </summary>
    private static IEnumerable<Statement> ResultStatements(
        AppliedEvent<Evaluation, EvaluationEvent> applied,
        DateTimeOffset dated
    ) =>
        from question in applied.After.Questions
        where question is { IsCommon: true, Kind: QuestionKind.Scale }
        let tally = applied.After.VisibleTally(question.Key)
        where tally is not null
        select Statement.Of(
            $"""
            INSERT INTO evaluation_result (question, dated, activity, answered, counts)
            VALUES ({question.Key}, {dated}, {applied.Id}, {(long)tally.Answered}, {JournalJson.Write(tally.Counts)})
            """
        );
}
