using NetworkBackend.Updates;

namespace NetworkBackend.Recommendations;

/// <summary>
/// The recommendations of a report, and what the services do about them. The report is an update that is marked as
/// material; who may read that, may read these. Keyed by <see cref="UpdateId"/>.
/// </summary>
[Alias("recommendations"), GrainKey<UpdateId>('u')]
public interface IRecommendationsGrain : IGrainWithStringKey
{
    /// <summary>Returns them, or <c>recommendations.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<RecommendationsView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Replaces the list, in this order. For editors of the update's owner. Idempotent. Answered ones cannot be left
    /// out.
    /// </summary>
    [Alias("write")]
    Task<Outcome<RecommendationsView>> ReplaceRecommendations(
        Command command,
        ImmutableArray<WrittenRecommendation> items,
        CancellationToken cancellation
    );

    /// <summary>
    /// Corrects one recommendation or, without a number, adds it at the end. The others stay as they are.
    /// </summary>
    [Alias("put")]
    Task<Outcome<RecommendationsView>> SaveRecommendation(
        Command command,
        WrittenRecommendation item,
        CancellationToken cancellation
    );

    /// <summary>Removes one recommendation that has no answer. Idempotent.</summary>
    [Alias("remove")]
    Task<Outcome<RecommendationsView>> RemoveRecommendation(
        Command command,
        int number,
        CancellationToken cancellation
    );

    /// <summary>
    /// Records what the service answers. For its editors; for editors of the update's owner, if nobody at the service
    /// can do it. Idempotent. The earlier answer stays in the history, unless its text is erased.
    /// </summary>
    [Alias("answer")]
    Task<Outcome<RecommendationsView>> RecordAnswer(
        Command command,
        int number,
        RecommendationAnswer answer,
        bool erasesEarlier,
        CancellationToken cancellation
    );

    /// <summary>Records what was seen when both looked again, and perhaps a new date. For editors of both.</summary>
    [Alias("see")]
    Task<Outcome<RecommendationsView>> RecordFollowUp(
        Command command,
        int number,
        string text,
        DateOnly? again,
        bool erasesEarlier,
        CancellationToken cancellation
    );

    /// <summary>
    /// Erases all of them. Only the grain of the update calls it, before its own texts are erased. Idempotent.
    /// </summary>
    [Alias("erase")]
    Task Erase(Command command, CancellationToken cancellation);
}
