using NetworkBackend.Networks;
using NetworkBackend.Shared.Deadlines;
using Orleans.Concurrency;

namespace NetworkBackend.Consultations;

/// <summary>Holds a consultation and its joint response: the sections, discussion, verdicts and submission.</summary>
/// <remarks>
/// Reentrant, so that commands that arrive during a commit join the next one. Each decision is one synchronous step on
/// immutable state.
/// </remarks>
[GrainType("consultation"), Reentrant]
internal sealed partial class ConsultationGrain(
    IJournal<Consultation, ConsultationEvent> journal,
    ResponseTexts texts,
    ResponseViews views,
    ResponseDiscussion discussion,
    AmendmentReviews reviews,
    ResponseFindings findings,
    ResponseFiles files,
    JointTextParts textParts,
    SubmissionOutbox outbox,
    IReadModel readModel,
    TimeProvider clock
) : ScheduledGrain<Consultation, ConsultationEvent>(journal, clock), IConsultationGrain
{
    private ConsultationId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.NextDueAt;

    public async Task<Outcome<ConsultationView>> Get(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.CheckCanRead(by) is { } refusal ? refusal : await BuildView(current, by, cancellation);
    }

    public async Task<Outcome<ResponseView>> GetResponse(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await BuildResponseView(current, by, cancellation);
    }

    protected override Task RecordDueEvents(CancellationToken cancellation)
    {
        // The outcome follows from the state alone, so a call that comes too early leaves no trace.
        var command = Command.Internal(Caller.System, $"{Id}:due@{Journal.LastCommit.Version}");
        return Execute(command, it => it.ApplyDueSteps(Clock.Now()), cancellation, CommandOptions.SkipsEmptyCommand);
    }

    protected override async Task<Outcome<Versioned<Consultation>>> AppendDecision(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        // After an upgrade, a command can come before the first sweep.
        if (TimetableConversion.IsDue(Committed))
        {
            var converting = Command.Internal(Caller.System, $"{Id}:convert@{Journal.LastCommit.Version}");
            await base.AppendDecision(converting, Convert, CommandOptions.SkipsEmptyCommand, cancellation);
        }

        return await base.AppendDecision(command, Decide, options, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state) =>
            state.IsHiddenFrom(command.By)
                ? Consultation.DecideAsIfNonexistent(decide)
                : state.WithEffectsOnFixedFile(decide(state), Journal.Stream, Clock.Now());

        Decision<ConsultationEvent> Convert(Consultation state) => TimetableConversion.EventsIfDue(state, Clock.Now());
    }

    protected override void OnCommitted(Decision<ConsultationEvent> decision)
    {
        texts.AddToCache(decision.Texts);
        base.OnCommitted(decision);
    }

    protected override Task Deliver(long version, string message) => outbox.Deliver(Id, Journal, version, message);

    private async Task<ConsultationView> BuildView(
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    ) => views.BuildView(Id, current, by, await IsNationalCoordinator(by, cancellation));

    private Task<ResponseView> BuildResponseView(
        Versioned<Consultation> current,
        Caller by,
        CancellationToken cancellation
    ) => views.BuildView(Id, current, by, cancellation);

    private ResponseWorkContext WorkContextFor(Consultation state, Command command) =>
        state.WorkContextFor(command.By, Clock.Now());

    /// <summary>
    /// True if the caller edits for a centre that coordinates the national network. The owner needs no such right, so
    /// it is not looked up.
    /// </summary>
    private async Task<bool> IsNationalCoordinator(Caller by, CancellationToken cancellation) =>
        Committed is { Response.IsBegun: false } consultation
        && consultation.CheckOwner(by) is not null
        && await GrainFactory.MayEditNationalContent(by, cancellation);
}
