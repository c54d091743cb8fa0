using System.Globalization;
using NetworkBackend.Changes;

namespace NetworkBackend.Recommendations;

/// <summary>Maps the events of recommendations to state and read-model rows.</summary>
internal sealed class RecommendationsDefinition : IAggregateDefinition<ReportRecommendations, RecommendationEvent>
{
    public string GrainTypeName => "recommendations";

    public char KeyPrefix => 'u';

    public ReportRecommendations InitialState => ReportRecommendations.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["recommendation", "change"];

    public int SnapshotFormatVersion => 2;

    public ReportRecommendations With(ReportRecommendations state, RecommendationEvent change) => state.With(change);

    public IEnumerable<RecommendationEvent> RepeatedErasureEvents(
        RepeatedErasure<ReportRecommendations, RecommendationEvent> erased
    ) => [new RecommendationsRedacted(erased.ErasedTextHashes)];

    public string AuditSentence(string id, RecommendationEvent change) =>
        change switch
        {
            RecommendationsChanged => $"changed the recommendations of the report {id}",
            RecommendationAnswered answered =>
                $"answered recommendation {answered.Number} of the report {id} for {answered.Entry.By}",
            RecommendationSeen seen =>
                $"recorded for {seen.Entry.By} what became of recommendation {seen.Number} of the report {id}",
            RecommendationsRedacted => $"erased texts of the recommendations of the report {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(
        AppliedEvent<ReportRecommendations, RecommendationEvent> applied
    ) =>
        [
            applied.After.Owner,
            .. applied.Change is RecommendationsChanged
                ? []
                : applied.After.Items.Select(item => item.Service).OfType<OrganisationId>().Distinct(),
        ];

    /// <summary>
    /// A row for each recommendation that waits for something: an answer, or the day on which both look again.
    /// </summary>
    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<ReportRecommendations, RecommendationEvent> applied)
    {
        if (applied.Change is RecommendationsRedacted)
        {
            return [];
        }

        var waiting = applied.After.Items.Where(it => !it.IsAnswered || it.FollowUpDate is not null);
        return
        [
            Statement.Of($"DELETE FROM recommendation WHERE report = {applied.Id}"),
            .. waiting.Select(it => RecommendationRowStatement(applied.Id, applied.After.Owner, it)),
            .. PublicChangeStatements(applied),
        ];
    }

    private static Statement RecommendationRowStatement(string report, OrganisationId owner, Recommendation item)
    {
        long number = item.Number;
        var again = item.FollowUpDate?.ToString("O", CultureInfo.InvariantCulture);
        return Statement.Of(
            $"""
            INSERT INTO recommendation (report, number, owner, service, again)
            VALUES ({report}, {number}, {owner.Value}, {item.Service?.Value}, {again})
            """
        );
    }

    private static IEnumerable<Statement> PublicChangeStatements(
        AppliedEvent<ReportRecommendations, RecommendationEvent> applied
    ) =>
        applied.Change switch
        {
            RecommendationsChanged { IsPublic: true } =>
            [
                PublicChanges.InsertPublicChangeStatement(
                    "recommendations.changed",
                    "recommendations",
                    applied.Id,
                    applied.Version,
                    applied.At
                ),
            ],
            RecommendationAnswered { IsPublic: true } =>
            [
                PublicChanges.InsertPublicChangeStatement(
                    "recommendations.answered",
                    "recommendations",
                    applied.Id,
                    applied.Version,
                    applied.At
                ),
            ],
            RecommendationSeen { IsPublic: true } =>
            [
                PublicChanges.InsertPublicChangeStatement(
                    "recommendations.seen",
                    "recommendations",
                    applied.Id,
                    applied.Version,
                    applied.At
                ),
            ],
            _ => [],
        };
}
