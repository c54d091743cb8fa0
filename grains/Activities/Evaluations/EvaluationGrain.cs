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

    protected override DateTimeOffset? NextDeadline => Committed.ClosingDueAt;

    public Task<Outcome<EvaluationView>> SavePlan(
        Command command,
        int basedOn,
        EvaluationPlan plan,
        CancellationToken cancellation
    ) =>
        RecordAndView(
            command,
            (it, standing) => it.SetQuestions(standing, basedOn, plan, standing.Language, Clock.Now()),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<EvaluationView>> Get(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var standing = await LoadActivityStatus(by, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var evaluation = Committed;
        return evaluation.Version == 0 ? EvaluationRefusals.NotFound : ToView(evaluation, standing.Value);
    }

    public async Task<Outcome<ImmutableArray<string>>> CreateCodes(
        Command command,
        int count,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordAndView(
            command,
            (it, standing) => it.IssueAnswerCodes(standing, count),
            AppendExtras.None,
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
        // The hash stays in the event log. Without a salt, it would confirm a guess of a name that was removed.
        StoredText?[] texts =
        [
            .. answers.Select(it =>
                string.IsNullOrWhiteSpace(it.Text) ? null : StoredTextFactory.ToSalted(it.Text.Trim())
            ),
        ];
        ImmutableArray<GivenAnswer> givenAnswers =
        [
            .. answers.Select((it, i) => new GivenAnswer(it.Key, it.Value, texts[i]?.Hash)),
        ];
        var found = await LoadActivityStatus(command.By, cancellation);
        if (!found.Succeeded)
        {
            return found.Refusal;
        }

        var standing = found.Value;
        var ticket = TicketForCodeOrSeat(code, standing);
        EvaluationAnswerContext context = new(HasValidCodeOrSeat: ticket is not null)
        {
            WasCodeSent = code is not null,
            HasAnsweredWithOtherSignUp =
                code is null && await tickets.HasAnyAnswered(Id, standing.OtherSignUps, cancellation),
            SentAnswers = answers,
        };
        AppendExtras extras = new(
            [.. texts.OfType<StoredText>()],
            ticket is null ? [] : [EvaluationTickets.MarkUsedStatement(Id, ticket)]
        )
        {
            RepeatMayReturnCurrentState = true,
        };
        var outcome = await Record(
            tickets.AnonymiseCommand(command),
            it => it.RecordAnswers(standing, context, givenAnswers, Clock.Now()),
            extras,
            cancellation
        );
        return outcome.Select(it => ToView(it.State, standing));
    }

    public Task<Outcome<EvaluationView>> Close(Command command, CancellationToken cancellation) =>
        RecordAndView(
            command,
            (it, standing) => it.Close(standing),
            new AppendExtras([], [EvaluationTickets.EraseAllStatement(Id)]),
            cancellation
        );

    public async Task<Outcome<EvaluationResults>> GetResults(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var standing = await LoadActivityStatus(by, cancellation);
        var evaluation = Committed;
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        if (evaluation.CheckResultsVisible(standing.Value) is { } refusal)
        {
            return refusal;
        }

        return await Results(evaluation, standing.Value.IsOrganiser, cancellation);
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

        var outcome = await RecordAndView(
            command,
            (evaluation, standing) =>
                evaluation
                    .OpenDefaultEvaluation(standing, activity.Value, Clock.Now())
                    .Then(events => evaluation.With(events).IssueAnswerCodes(standing, count)),
            AppendExtras.None,
            cancellation
        );
        return outcome.Select(_ => tickets.DeriveCodes(Id, command, count));
    }

    public async Task OpenWithDefaultPlan(
        Caller by,
        ActivityView activity,
        ActivityAccess standing,
        CancellationToken cancellation
    )
    {
        DeactivateSoonIfUnknown();
        if (DefaultEvaluation.HasEnoughParticipants(activity))
        {
            Command command = new(by, $"evaluation:{Id}:ask", "");
            await Record(
                command,
                it => it.OpenDefaultEvaluation(standing, activity, Clock.Now()),
                AppendExtras.SkipIfNoEvents,
                cancellation
            );
        }
    }

    public Task<Outcome<EvaluationResults>> RedactAnswers(
        Command command,
        string? text,
        string reason,
        CancellationToken cancellation
    ) => EraseAnswers(command, text, left: null, reason, cancellation);

    public async Task<Outcome<EvaluationResults>> RedactWords(
        Command command,
        string text,
        ImmutableArray<string> words,
        string reason,
        CancellationToken cancellation
    )
    {
        var left = AnswerRedaction.RemovePhrases(text.Trim(), words);
        return left.Succeeded
            ? await EraseAnswers(command, text, StoredTextFactory.ToSalted(left.Value), reason, cancellation)
            : left.Refusal;
    }

    protected override Task RecordDueEvents(CancellationToken cancellation)
    {
        Command command = new(Caller.System, $"evaluation:{Id}:due@{Journal.LastCommit.Version}", "");
        return RecordAndView(
            command,
            (it, standing) => it.CloseIfDue(standing, Clock.Now()),
            new AppendExtras(Texts: [], [EvaluationTickets.EraseAllStatement(Id)], SkipsEmptyCommand: true),
            cancellation
        );
    }

    private string? TicketForCodeOrSeat(string? code, ActivityAccess standing)
    {
        if (code is not null)
        {
            return tickets.TicketFor(Id, code);
        }

        return standing.Seat is { } seat ? tickets.TicketFor(Id, seat) : null;
    }

    private async Task<Outcome<EvaluationView>> RecordAndView(
        Command command,
        Func<Evaluation, ActivityAccess, Decision<EvaluationEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        var standing = await LoadActivityStatus(command.By, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        var outcome = await Record(command, it => decide(it, standing.Value), extras, cancellation);
        return outcome.Select(it => ToView(it.State, standing.Value));
    }

    private async Task<Outcome<EvaluationResults>> EraseAnswers(
        Command command,
        string? text,
        StoredText? left,
        string reason,
        CancellationToken cancellation
    )
    {
        var standing = await LoadActivityStatus(command.By, cancellation);
        if (!standing.Succeeded)
        {
            return standing.Refusal;
        }

        ImmutableArray<string>? hashes = text is null ? null : await FindHashesByText(text.Trim(), cancellation);
        var outcome = await RecordAndErase(
            command,
            it => it.RedactAnswers(standing.Value, hashes, reason, left?.Hash),
            PlanErasure,
            it => it.Version,
            cancellation
        );
        return await outcome.Then(it => Results(it.State, standing.Value.IsOrganiser, cancellation));

        Task<ErasurePlan<EvaluationEvent>> PlanErasure(Evaluation _, ImmutableArray<EvaluationEvent> events)
        {
            var extras = ErasedTexts.ErasureAppendExtras(
                Journal.Stream,
                events is [EvaluationRedacted redacted] ? redacted.Hashes : []
            );
            return Task.FromResult(
                new ErasurePlan<EvaluationEvent>(Decision.AlreadySo, extras with { Texts = left is null ? [] : [left] })
            );
        }
    }

    /// <summary>Finds shown answers by their text. Forms change line ends, and hashes are salted since 0.5.0.</summary>
    private async Task<ImmutableArray<string>> FindHashesByText(string text, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var shown = await ReadTexts([.. Committed.VisibleTextHashes()], cancellation);
        var same = shown.Values.Where(it => it.Body.ReplaceLineEndings() == text.ReplaceLineEndings());
        return [.. same.Select(it => it.Hash).DefaultIfEmpty(StoredTextFactory.Hash("", text))];
    }

    private async Task<ImmutableDictionary<string, StoredText>> ReadTexts(
        string[] hashes,
        CancellationToken cancellation
    ) =>
        hashes.Length == 0
            ? ImmutableDictionary<string, StoredText>.Empty
            : await store.ReadTexts(Journal.Stream, hashes, cancellation);

    private EvaluationView ToView(Evaluation evaluation, ActivityAccess standing) =>
        new(
            Id,
            evaluation.Version,
            evaluation.Questions,
            evaluation.Until,
            evaluation.MinimumAnswersToShowResults(standing),
            evaluation.IsOpen(standing, Clock.Now()),
            evaluation.IsClosed,
            standing.IsOrganiser ? evaluation.Answered : null
        );

    private async Task<EvaluationResults> Results(Evaluation evaluation, bool isFull, CancellationToken cancellation)
    {
        var texts = await ReadTexts(isFull ? [.. evaluation.VisibleTextHashes()] : [], cancellation);
        if (evaluation.Answered < evaluation.HiddenBelow)
        {
            return new(Id, evaluation.Version, evaluation.HiddenBelow, Answered: null, Questions: [], isFull);
        }

        var questions = evaluation.Questions.Select(it => ToQuestionResult(it, evaluation.VisibleTally(it.Key), texts));
        return new(Id, evaluation.Version, evaluation.HiddenBelow, evaluation.Answered, [.. questions], isFull);
    }

    private static QuestionResult ToQuestionResult(
        EvaluationQuestion question,
        Tally? tally,
        ImmutableDictionary<string, StoredText> texts
    )
    {
        if (tally is null)
        {
            return new(question, Answered: null, Counts: [], Texts: []);
        }

        var bodies = tally.Texts.Select(texts.GetValueOrDefault).OfType<StoredText>().Select(it => it.Body);
        return new(question, tally.Answered, tally.Counts, [.. bodies]);
    }

    private async Task<Outcome<ActivityAccess>> LoadActivityStatus(Caller by, CancellationToken cancellation)
    {
        var standing = await GrainFactory.Activity(Id).GetAccess(by, cancellation);
        DeactivateSoonIfUnknown();

        return standing;
    }
}
