using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Evaluations;

/// <summary>
/// The anonymous evaluation of an activity by its participants. Keyed by <see cref="ActivityId"/>. Results appear only
/// after it has closed, all at once, and never for fewer than k answers (docs/design/privacy.md#evaluations).
/// </summary>
[Alias("evaluation"), GrainKey<ActivityId>('a')]
public interface IEvaluationGrain : IHasDeadlines
{
    /// <summary>
    /// Sets up the evaluation. <paramref name="basedOn"/> is the expected version; 0 creates it. For organisers. After
    /// the first answer, only the deadline can change.
    /// </summary>
    [Alias("plan")]
    Task<Outcome<EvaluationView>> SavePlan(
        Command command,
        int basedOn,
        EvaluationPlan plan,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the evaluation, or <c>evaluation.not_found</c>. For everybody who may see the activity.
    /// </summary>
    [Alias("get")]
    Task<Outcome<EvaluationView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Creates one-time codes to hand out; each allows one answer without an API key. For organisers. Repeating the
    /// command returns the same codes.
    /// </summary>
    /// <param name="count">The number of codes, 1 to 1,000.</param>
    [Alias("make-codes")]
    Task<Outcome<ImmutableArray<string>>> CreateCodes(Command command, int count, CancellationToken cancellation);

    /// <summary>
    /// Records an answer between the start of the activity and the close of the evaluation, once per registration with
    /// a seat, or once per code. A second answer gives <c>evaluation.answered</c>, unless it repeats the same command.
    /// Answers are anonymous, so they cannot be changed or withdrawn.
    /// </summary>
    /// <param name="command">
    /// The command. Without a code, its caller identifies the seat; the identity is not stored.
    /// </param>
    /// <param name="code">The one-time code as typed; null to use the caller's own seat.</param>
    /// <param name="answers">Answers to some or all questions, at most one for each.</param>
    [Alias("answer")]
    Task<Outcome<EvaluationView>> SubmitAnswers(
        Command command,
        string? code,
        ImmutableArray<EvaluationAnswer> answers,
        CancellationToken cancellation
    );

    /// <summary>Closes the evaluation permanently and releases the results. For organisers. Idempotent.</summary>
    [Alias("close")]
    Task<Outcome<EvaluationView>> Close(Command command, CancellationToken cancellation);

    /// <summary>
    /// Returns the results: to organisers once the evaluation is closed, to everybody once the activity is reported.
    /// Otherwise <c>evaluation.no_results</c>.
    /// </summary>
    [Alias("results")]
    Task<Outcome<EvaluationResults>> GetResults(Caller by, CancellationToken cancellation);

    /// <summary>
    /// As <see cref="CreateCodes"/>, and opens the usual evaluation in the same transaction if there is none.
    /// </summary>
    [Alias("hand-out-codes")]
    Task<Outcome<ImmutableArray<string>>> OpenAndCreateCodes(
        Command command,
        int count,
        CancellationToken cancellation
    );

    /// <summary>
    /// Called by the activity for <see cref="ActivityCompletion.AsksParticipants"/>, with what its owner sees.
    /// Safe to repeat.
    /// </summary>
    [Alias("open-usual")]
    Task OpenWithDefaultPlan(Caller by, ActivityView activity, ActivityAccess standing, CancellationToken cancellation);

    /// <summary>Erases free-text answers of a closed evaluation. The counts stay. For organisers. Idempotent.</summary>
    /// <param name="text">
    /// The answer as the results have it; null for all, also those that too few gave to be shown.
    /// </param>
    /// <param name="reason">Why, for the audit log.</param>
    [Alias("redact")]
    Task<Outcome<EvaluationResults>> RedactAnswers(
        Command command,
        [Verbatim] string? text,
        string reason,
        CancellationToken cancellation
    );

    /// <summary>
    /// As <see cref="RedactAnswers"/> for some words or phrases of one answer. Each becomes <c>[…]</c>, and the rest stays.
    /// </summary>
    [Alias("redact-words")]
    Task<Outcome<EvaluationResults>> RedactWords(
        Command command,
        [Verbatim] string text,
        [Verbatim] ImmutableArray<string> words,
        string reason,
        CancellationToken cancellation
    );

    /// <summary>
    /// Replaces these full names with <c>[…]</c> in the answers that the results do not show, also while the
    /// evaluation is open. Nothing says whether any had them. Does nothing unless the caller is an organiser.
    /// </summary>
    [Alias("redact-names-in-hidden-answers")]
    Task RedactNamesInHiddenAnswers(
        Command command,
        [Verbatim] ImmutableArray<string> names,
        CancellationToken cancellation
    );
}
