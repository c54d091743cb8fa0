using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// The base of grains whose state follows from their events. A command passes <c>Execute</c>, and a query begins with
/// <see cref="Read"/>.
/// </summary>
/// <remarks>A grain without events is deactivated soon, so that requests for invented ids cost almost no memory.</remarks>
internal abstract class EventSourcedGrain<TState, TEvent>(IJournal<TState, TEvent> journal)
    : Grain,
        IReplaysErasures,
        IHasCurrentTexts
    where TEvent : class
{
    private const int ErasureAttempts = 5;

    private static readonly TimeSpan deactivationDelay = TimeSpan.FromSeconds(1);
    private IGrainTimer? _deactivation;

    protected IJournal<TState, TEvent> Journal => journal;

    /// <summary>The state after the last committed event. Events that are still being written are not in it.</summary>
    protected TState Committed => journal.LastCommit.State;

    /// <summary>The id in the grain's key, as text for the id types.</summary>
    protected string IdText => GrainAccess.IdOf(this.GetPrimaryKeyString());

    /// <summary>False if nothing was recorded for this id.</summary>
    protected virtual bool Exists => journal.LastCommit.Version > 0;

    private OutboxDispatcher<TState, TEvent> Outbox => field ??= new(journal, Services.Clock, Services.Log);

    private JournalServices Services => ServiceProvider.GetRequiredService<JournalServices>();

    /// <summary>Not a parameter of each grain's constructor, so that none can leave it out.</summary>
    private RemovalLog<TState, TEvent> RemovalLog =>
        field ??= ServiceProvider.GetRequiredService<RemovalLog<TState, TEvent>>();

    private IAggregateDefinition<TState, TEvent> Definition =>
        field ??= ServiceProvider.GetRequiredService<IAggregateDefinition<TState, TEvent>>();

    private EditedOutParts<TState, TEvent> EditedOutParts =>
        ServiceProvider.GetRequiredService<EditedOutParts<TState, TEvent>>();

    public async Task ReplayErasure(
        Command command,
        ImmutableArray<string> hashes,
        string reason,
        CancellationToken cancellation
    )
    {
        var storedText = StoredTextFactory.FromBody(reason);
        if (await journal.RepeatedErasureEvents(hashes, storedText, cancellation) is { IsEmpty: false } events)
        {
            var task = RemovalLog.RewriteTaskStatements(journal, hashes);
            var decision = Decision.Of(events).Storing(storedText).Writing(task) with { RemovesSnapshot = true };
            await Commit(command, _ => decision, CommandOptions.None, cancellation);
        }
    }

    public virtual Task ReplaceMissingTexts(Command command, CancellationToken cancellation) => Task.CompletedTask;

    public async Task<bool> ReplayRemoval(Command command, string removal, CancellationToken cancellation)
    {
        await journal.WaitForCommitsInFlight(cancellation);
        var version = journal.LastCommit.Version;
        var (decision, options) = await RemovalLog.PlanRepetition(journal, Removal.Parse(removal), cancellation);
        var conditional = command with { Expected = version };
        var outcome = await AppendDecision(conditional, _ => decision, options, cancellation);
        if (outcome.Refusal?.Kind is RefusalKind.Stale or RefusalKind.InProgress)
        {
            // Another silo repeats the same steps.
            throw StorageException.Contended();
        }

        return outcome.Position > 0;
    }

    public async Task<HiddenPart?> GetHiddenPart(string key, long version, CancellationToken cancellation)
    {
        await journal.WaitForCommitsInFlight(cancellation);
        return await EditedOutParts.FindHidden(journal, new HiddenPartKey(key, version), cancellation);
    }

    public async Task<Refusal?> RepublishHiddenPart(
        Command command,
        string key,
        long version,
        string? correctedText,
        CancellationToken cancellation
    )
    {
        await journal.WaitForCommitsInFlight(cancellation);
        var conditional = command with { Expected = journal.LastCommit.Version };
        HiddenPartKey part = new(key, version);
        var decision = await EditedOutParts.PlanShowing(journal, part, correctedText, cancellation);
        var outcome = await Commit(conditional, _ => decision, CommandOptions.None, cancellation);
        return outcome.Refusal;
    }

    async Task<CurrentTexts> IHasCurrentTexts.LoadCurrentTexts()
    {
        // A grain that loads on demand has not done so yet.
        await journal.Load(CancellationToken.None);
        return await CurrentTexts.Load(Committed, journal.Stream, ServiceProvider.GetRequiredService<IEventStore>());
    }

    /// <inheritdoc cref="IOutboxOwner.DispatchOutbox"/>
    public virtual Task<bool> DispatchOutbox(CancellationToken cancellation) =>
        Definition.HasOutbox ? Outbox.DispatchAll(Deliver, cancellation) : Task.FromResult(true);

    /// <summary>
    /// The state with all that is committed, for a query. It is the initial one if nothing <see cref="Exists"/>.
    /// </summary>
    protected async Task<Versioned<TState>> Read(CancellationToken cancellation)
    {
        await journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        return journal.LastCommit;
    }

    /// <summary>
    /// Carries out a command: loads the state, decides, commits, starts the outbox and builds the view. The decision is
    /// durable when this returns.
    /// </summary>
    /// <param name="command">Id, caller and expected version. A repeated id returns the first result.</param>
    /// <param name="decide">
    /// The pure decision. It may run several times, so salted texts and new ids are made before, and passed to it.
    /// </param>
    /// <param name="buildView">The answer for the caller, from the state after the command.</param>
    /// <param name="cancellation">Stops waiting.</param>
    /// <param name="erasure">The planning step of an erasure that searches the history; null for none.</param>
    protected async Task<Outcome<TView>> Execute<TView>(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        Func<Versioned<TState>, Caller, CancellationToken, Task<TView>> buildView,
        CancellationToken cancellation,
        CommandOptions options = CommandOptions.None,
        ErasureSearch<TState, TEvent>? erasure = null
    )
    {
        erasure ??= SearchForEarlierVersions(command, decide, cancellation);
        var outcome = erasure is null
            ? await Commit(command, decide, options, cancellation)
            : await PlanAndCommit(command, decide, erasure, options, cancellation);

        if (outcome.Succeeded && options.HasFlag(CommandOptions.WaitsForOutbox))
        {
            await Outbox.DispatchAndWaitBriefly(Deliver, cancellation);
        }
        else if (outcome.Succeeded && journal.UndeliveredMessages.ContainsKey(outcome.Value.Version))
        {
            Outbox.StartDispatch(Deliver);
        }

        return await outcome.Then(it => buildView(it, command.By, cancellation));
    }

    /// <summary>The same, for a view that follows from the state alone.</summary>
    protected Task<Outcome<TView>> Execute<TView>(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        Func<Versioned<TState>, TView> toView,
        CancellationToken cancellation,
        CommandOptions options = CommandOptions.None,
        ErasureSearch<TState, TEvent>? erasure = null
    ) => Execute(command, decide, (it, _, _) => Task.FromResult(toView(it)), cancellation, options, erasure);

    /// <summary>The same, answered with the state itself.</summary>
    protected Task<Outcome<Versioned<TState>>> Execute(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CancellationToken cancellation,
        CommandOptions options = CommandOptions.None,
        ErasureSearch<TState, TEvent>? erasure = null
    ) => Execute(command, decide, it => it, cancellation, options, erasure);

    /// <summary>Appends the decision. Overridden by grains that add something to every decision.</summary>
    protected virtual Task<Outcome<Versioned<TState>>> AppendDecision(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    ) => journal.Record(command, decide, options, cancellation);

    /// <summary>Called after each successful command, with the texts that its decision stored and erased.</summary>
    protected virtual void OnCommitted(Decision<TEvent> decision) { }

    /// <summary>Delivers the outbox message that was recorded with a version. It must be safe to repeat.</summary>
    protected virtual Task Deliver(long version, string message) =>
        throw new InvalidOperationException($"{Definition.GrainTypeName} has no outbox");

    private async Task<Outcome<Versioned<TState>>> Commit(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        var decideAndLog = RemovalLog.WithRemovalLogging(journal, command, decide, cancellation);
        Decision<TEvent> lastDecision = Decision.AlreadySo;
        var outcome = await AppendDecision(command, DecideAndRemember, options, cancellation);
        if (outcome.Succeeded)
        {
            OnCommitted(lastDecision);
        }

        DeactivateSoonIfUnknown();
        return outcome;

        Decision<TEvent> DecideAndRemember(TState state)
        {
            lastDecision = decideAndLog(state);
            return lastDecision;
        }
    }

    /// <summary>Plans on the durable state, and begins again if its basis has changed before the commit.</summary>
    private async Task<Outcome<Versioned<TState>>> PlanAndCommit(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        ErasureSearch<TState, TEvent> erasure,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        for (var attempt = 0; attempt < ErasureAttempts; attempt++)
        {
            var (before, version) = await Read(cancellation);
            var expected = decide(before);
            var plan = expected.Refusal is null ? await erasure.Plan(before, expected.Events) : expected;
            var isOutdated = false;
            var outcome = await Commit(command, DecideWithPlan, options, cancellation);
            if (outcome.Succeeded || !isOutdated)
            {
                return outcome;
            }

            Decision<TEvent> DecideWithPlan(TState state)
            {
                var decision = decide(state) with { EventsWhoseWordsAreKept = expected.Events };
                isOutdated = decision.Refusal is null && !erasure.BasisOf(state).Equals(erasure.BasisOf(before));
                return isOutdated ? CommonRefusals.StaleVersion(version) : decision.Then(_ => plan);
            }
        }

        return erasure.Contended ?? throw StorageException.Contended();
    }

    /// <summary>The definition's search, which finds nothing unless the decision asks for it; null without one.</summary>
    private ErasureSearch<TState, TEvent>? SearchForEarlierVersions(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CancellationToken cancellation
    )
    {
        if (Definition.ErasureOfEarlierVersions is not { } planner)
        {
            return null;
        }

        return new(Plan, BasisOf: it => it!);

        async Task<Decision<TEvent>> Plan(TState before, ImmutableArray<TEvent> events)
        {
            if (decide(before).ReasonToEraseEarlierVersions is not { } reason)
            {
                return Decision.AlreadySo;
            }

            var after = events.Aggregate(before, Definition.With);
            return await planner.Plan(journal, new(command, events, after, reason, Services.Clock.Now()), cancellation);
        }
    }

    /// <summary>
    /// Deactivates a grain without events one second after the last request. Immediately would be too early: waiting
    /// requests would be forwarded to a new activation, which deactivates again, and Orleans rejects a request that is
    /// forwarded twice.
    /// </summary>
    private void DeactivateSoonIfUnknown()
    {
        if (!Exists)
        {
            _deactivation?.Dispose();
            _deactivation = this.RegisterGrainTimer(
                DeactivateIfUnknown,
                new GrainTimerCreationOptions { DueTime = deactivationDelay, Period = Timeout.InfiniteTimeSpan }
            );
        }
    }

    private Task DeactivateIfUnknown()
    {
        if (!Exists)
        {
            DeactivateOnIdle();
        }

        return Task.CompletedTask;
    }
}
