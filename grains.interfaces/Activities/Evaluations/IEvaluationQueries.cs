using NetworkBackend.Activities;

namespace NetworkBackend.Evaluations;

/// <summary>Compares results across activities.</summary>
[Alias("evaluation-queries"), GrainKey('q', "evaluations")]
public interface IEvaluationQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns the results of one question for reported activities, latest activity first, after a cursor.
    /// </summary>
    [Alias("compare")]
    Task<ImmutableArray<ComparedResult>> ListResultsForQuestion(
        ComparisonFilter filter,
        ActivityCursor? before,
        int limit,
        CancellationToken cancellation
    );
}
