using NetworkBackend.Activities;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Evaluations;

/// <summary>Holds the questions about an activity, and counts the answers.</summary>
/// <remarks>Answers are recorded anonymously, like registrations.</remarks>
[GrainType("evaluation")]
internal sealed class EvaluationGrain(
    IJournal<Evaluation, EvaluationEvent> journal,
    IEventStore store,
    EvaluationTickets tickets,
    TimeProvider clock
) : ScheduledGrain<Evaluation, EvaluationEvent>(journal, clock), IEvaluationGrain
{
    private ActivityId Id => new(IdText);

    private EvaluationViews Views => field ??= new(Id, Journal.Stream, store, Clock);

    protected override DateTimeOffset? NextDeadline => Committed.ClosingDueAt;

    public Task<Outcome<EvaluationView>> SavePlan(
        Command command,
        int basedOn,
        EvaluationPlan plan,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            (evaluation, access) => evaluation.SetQuestions(access, basedOn, plan, access.Language, Clock.Now()),
            cancellation
        );

    public async Task OpenWithDefaultPlan(
        Caller by,
        ActivityView activity,
        ActivityAccess standing,
        CancellationToken cancellation
    ) =>
        await Execute(
            Command.Internal(by, $"evaluation:{Id}:ask"),
            it => it.OpenDefaultIfEnoughAttended(standing, activity, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );

    public async Task<Outcome<ImmutableArray<string>>> CreateCodes(
        Command command,
        int count,
        CancellationToken cancellation
    )
    {
        var outcome = await Execute(
            command,
            (evaluation, access) => evaluation.IssueAnswerCodes(access, count),
            cancellation
        );
        return outcome.Select(_ => tickets.DeriveCodes(Id, command, count));
    }

    public async Task<Outcome<ImmutableArray<string>>> OpenAndCreateCodes(
        Command command,
        int count,
        CancellationToken cancellation
    )
    {
        var activity = await GrainFactory.Activity(Id).Get(command.By, cancellation);
        if (!activity.Succeeded)
        {
            return activity.Refusal;
        }

        var outcome = await Execute(
            command,
            (evaluation, access) => evaluation.OpenAndIssueAnswerCodes(access, activity.Value, count, Clock.Now()),
            cancellation
        );
        return outcome.Select(_ => tickets.DeriveCodes(Id, command, count));
    }

    public async Task<Outcome<EvaluationView>> SubmitAnswers(
        Command command,
        string? code,
        ImmutableArray<EvaluationAnswer> answers,
        CancellationToken cancellation
    )
    {
        var access = await ReadWithAccess(command.By, cancellation);
        if (!access.Succeeded)
        {
            return access.Refusal;
        }

        // The hash stays in the event log. Without a salt, it would confirm a guess of a name that was removed.
        ImmutableArray<StoredText?> texts = [.. answers.Select(ToSaltedText)];
        ImmutableArray<GivenAnswer> given =
        [
            .. answers.Zip(texts, (answer, text) => new GivenAnswer(answer.Key, answer.Value, text?.Hash)),
        ];
        var context = await tickets.LoadAnswerContext(Id, code, access.Value, cancellation);
        context = context with { SentAnswers = answers, Texts = texts };
        return await Execute(
            tickets.AnonymiseCommand(command),
            it => it.RecordAnswers(access.Value, context, given, Clock.Now()),
            it => Views.ToView(it.State, access.Value),
            cancellation,
            CommandOptions.RepeatMayReturnCurrentState
        );
    }

    public Task<Outcome<EvaluationView>> Close(Command command, CancellationToken cancellation) =>
        Execute(command, (evaluation, access) => evaluation.Close(access, Id), cancellation);

    public Task<Outcome<EvaluationResults>> RedactAnswers(
        Command command,
        string? text,
        string reason,
        CancellationToken cancellation
    ) => ReplaceAnswers(command, text, remainder: null, reason, cancellation);

    public async Task<Outcome<EvaluationResults>> RedactWords(
        Command command,
        string text,
        ImmutableArray<string> words,
        string reason,
        CancellationToken cancellation
    )
    {
        var remainder = AnswerRedaction.RemovePhrases(text.Trim(), words);
        return remainder.Succeeded
            ? await ReplaceAnswers(command, text, StoredTextFactory.ToSalted(remainder.Value), reason, cancellation)
            : remainder.Refusal;
    }

    public async Task RedactNamesInHiddenAnswers(
        Command command,
        ImmutableArray<string> names,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        var answers = await store.ReadTexts(Journal.Stream, HiddenAnswers.HashesIn(current.State), cancellation);
        var remainders = HiddenAnswers.ShortenedTexts(answers.Values, names);
        await Execute(
            command,
            (evaluation, access) => HiddenAnswers.Redact(evaluation, access, remainders, Journal.Stream),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
    }

    public async Task<Outcome<EvaluationView>> Get(Caller by, CancellationToken cancellation)
    {
        var access = await ReadWithAccess(by, cancellation);
        var refusal = access.Refusal ?? Committed.CheckExists();
        return refusal is null ? Views.ToView(Committed, access.Value!) : refusal;
    }

    public async Task<Outcome<EvaluationResults>> GetResults(Caller by, CancellationToken cancellation)
    {
        var access = await ReadWithAccess(by, cancellation);
        var refusal = access.Refusal ?? Committed.CheckResultsVisible(access.Value!);
        return refusal is null ? await Views.LoadResults(Committed, access.Value!, cancellation) : refusal;
    }

    protected override Task RecordDueEvents(CancellationToken cancellation) =>
        Execute(
            Command.Internal(Caller.System, $"evaluation:{Id}:due@{Journal.LastCommit.Version}"),
            (evaluation, access) => evaluation.CloseIfDue(access, Id, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );

    /// <summary>Adds what the caller may do in the activity, and answers with the evaluation's view.</summary>
    private async Task<Outcome<EvaluationView>> Execute(
        Command command,
        Func<Evaluation, ActivityAccess, Decision<EvaluationEvent>> decide,
        CancellationToken cancellation,
        CommandOptions options = CommandOptions.None
    )
    {
        var access = await ReadWithAccess(command.By, cancellation);
        if (!access.Succeeded)
        {
            return access.Refusal;
        }

        return await Execute(
            command,
            it => decide(it, access.Value),
            it => Views.ToView(it.State, access.Value),
            cancellation,
            options
        );
    }

    private async Task<Outcome<EvaluationResults>> ReplaceAnswers(
        Command command,
        string? text,
        StoredText? remainder,
        string reason,
        CancellationToken cancellation
    )
    {
        var access = await ReadWithAccess(command.By, cancellation);
        if (!access.Succeeded)
        {
            return access.Refusal;
        }

        ImmutableArray<string>? hashes = text is null
            ? null
            : await Views.FindHashes(Committed, text.Trim(), cancellation);
        return await Execute(
            command,
            it => it.RedactAnswers(access.Value, hashes, reason, remainder),
            (after, _, _) => Views.LoadResults(after.State, access.Value, cancellation),
            cancellation
        );
    }

    /// <summary>Reads first, so that the grain of an invented id is deactivated although the activity refuses.</summary>
    private async Task<Outcome<ActivityAccess>> ReadWithAccess(Caller by, CancellationToken cancellation)
    {
        await Read(cancellation);
        return await GrainFactory.Activity(Id).GetAccess(by, cancellation);
    }

    private static StoredText? ToSaltedText(EvaluationAnswer answer) =>
        string.IsNullOrWhiteSpace(answer.Text) ? null : StoredTextFactory.ToSalted(answer.Text.Trim());
}
