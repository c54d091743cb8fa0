using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// The base of grains whose state follows from their events. A grain without events is deactivated soon, so that
/// requests for invented ids cost almost no memory.
/// </summary>
internal abstract class EventSourcedGrain<TState, TEvent>(IJournal<TState, TEvent> journal)
    : Grain,
        IReplaysErasures,
        IHasCurrentTexts
    where TEvent : class
{
    private const int ErasureAttempts = 5;

    private static readonly TimeSpan leaveDelay = TimeSpan.FromSeconds(1);
    private IGrainTimer? _leaving;

    protected IJournal<TState, TEvent> Journal => journal;

    /// <summary>The state after the last committed event. Events that are still being written are not in it.</summary>
    protected TState Committed => journal.LastCommit.State;

    /// <summary>The id in the grain's key, as text for the id types.</summary>
    protected string IdText => GrainAccess.IdOf(this.GetPrimaryKeyString());

    /// <summary>False if nothing was recorded for this id.</summary>
    protected virtual bool Exists => journal.LastCommit.Version > 0;

    /// <summary>Delivers the messages that the definition has recorded with the events.</summary>
    protected OutboxDispatcher<TState, TEvent> Outbox => field ??= new(journal, Services.Clock, Services.Log);

    private JournalServices Services => ServiceProvider.GetRequiredService<JournalServices>();

    /// <summary>Not a parameter of each grain's constructor, so that none can leave it out.</summary>
    private RemovalLog<TState, TEvent> RemovalLog =>
        field ??= ServiceProvider.GetRequiredService<RemovalLog<TState, TEvent>>();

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
            var extras = AppendExtras.None with { Texts = [storedText], ErasesTexts = true, ExtraStatements = task };
            await Record(command, _ => events, extras, cancellation);
        }
    }

    public virtual Task ReplaceMissingTexts(Command command, CancellationToken cancellation) => Task.CompletedTask;

    public async Task<bool> ReplayRemoval(Command command, string removal, CancellationToken cancellation)
    {
        await journal.WaitForCommitsInFlight(cancellation);
        var version = journal.LastCommit.Version;
        var plan = await RemovalLog.PlanRepetition(journal, Removal.Parse(removal), cancellation);
        var outcome = await AppendDecision(
            command with
            {
                Expected = version,
            },
            _ => plan.Decision,
            plan.Extras,
            cancellation
        );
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
        var plan = await EditedOutParts.PlanShowing(journal, part, correctedText, cancellation);
        var outcome = await Record(conditional, _ => plan.Decision, plan.Extras, cancellation);
        return outcome.Refusal;
    }

    async Task<CurrentTexts> IHasCurrentTexts.LoadCurrentTexts()
    {
        // A grain that loads on demand has not done so yet.
        await journal.Load(CancellationToken.None);
        return await CurrentTexts.Load(Committed, journal.Stream, ServiceProvider.GetRequiredService<IEventStore>());
    }

    /// <summary>The current state with all that is committed; null if there is nothing.</summary>
    protected async Task<Versioned<TState>?> LoadCurrent(CancellationToken cancellation)
    {
        await journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        return Exists ? journal.LastCommit : null;
    }

    /// <summary>
    /// Deactivates a grain without events one second after the last request. Immediately would be too early: waiting
    /// requests would be forwarded to a new activation, which deactivates again, and Orleans rejects a request that is
    /// forwarded twice.
    /// </summary>
    protected void DeactivateSoonIfUnknown()
    {
        if (!Exists)
        {
            _leaving?.Dispose();
            _leaving = this.RegisterGrainTimer(
                DeactivateIfUnknown,
                new GrainTimerCreationOptions { DueTime = leaveDelay, Period = Timeout.InfiniteTimeSpan }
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

    /// <summary>Carries out a command that writes nothing but its events.</summary>
    protected Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CancellationToken cancellation
    ) => Record(command, decide, AppendExtras.None, cancellation);

    /// <summary>Carries out a command. The decision is durable when this returns.</summary>
    /// <param name="command">Id, caller and expected version. A repeated id returns the first result.</param>
    /// <param name="decide">The pure decision. It may be called again with a newer state.</param>
    /// <param name="extras">What else is written in the same transaction.</param>
    /// <param name="cancellation">Stops waiting.</param>
    protected async Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        var logged = await RemovalLog.WithRemovalLogging(journal, command, decide, extras, cancellation);
        var outcome = await AppendDecision(command, logged.Decide, logged.Extras, cancellation);
        if (outcome.Succeeded)
        {
            OnRecorded(extras);
        }

        DeactivateSoonIfUnknown();
        return outcome;
    }

    /// <summary>
    /// Carries out a command, and erases earlier versions in the same transaction, as the definition declares in
    /// <see cref="IAggregateDefinition{TState, TEvent}.ErasureOfEarlierVersions"/>.
    /// </summary>
    protected Task<Outcome<Versioned<TState>>> RecordAndEraseEarlier(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CancellationToken cancellation,
        string reason = ErasedTexts.AfterCorrection
    )
    {
        var definition = ServiceProvider.GetRequiredService<IAggregateDefinition<TState, TEvent>>();
        var erasure = definition.ErasureOfEarlierVersions
            ?? throw new InvalidOperationException($"{definition.GrainTypeName} declares no erasure");
        return RecordAndErase(command, decide, Plan, revisionOf: it => it!, cancellation);

        Task<ErasurePlan<TEvent>> Plan(TState before, ImmutableArray<TEvent> events)
        {
            var after = events.Aggregate(before, definition.With);
            return erasure.Plan(journal, new(command, events, after, reason, Services.Clock.Now()), cancellation);
        }
    }

    /// <summary>Carries out a command, and erases in the same transaction what it leaves behind.</summary>
    /// <param name="command">Id, caller and expected version.</param>
    /// <param name="decide">The pure decision.</param>
    /// <param name="plan">
    /// Reads what to erase, given the state and the decided events. Not called after a refusal.
    /// </param>
    /// <param name="revisionOf">What changes when somebody writes meanwhile. The plan is then made again.</param>
    /// <param name="cancellation">Stops waiting.</param>
    /// <param name="contended">The refusal if others keep writing; null to report the storage as busy.</param>
    protected async Task<Outcome<Versioned<TState>>> RecordAndErase(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        Func<TState, ImmutableArray<TEvent>, Task<ErasurePlan<TEvent>>> plan,
        Func<TState, object> revisionOf,
        CancellationToken cancellation,
        Refusal? contended = null
    )
    {
        for (var attempt = 0; attempt < ErasureAttempts; attempt++)
        {
            await journal.WaitForCommitsInFlight(cancellation);
            var (before, version) = journal.LastCommit;
            var expected = decide(before);
            var erasure = expected.Refusal is null
                ? await plan(before, expected.Events)
                : new(expected, AppendExtras.None);
            var isOutdated = false;
            var extras = erasure.Extras with
            {
                PayloadsWhoseTextsAreKept = [.. expected.Events.Select(EventJson<TEvent>.Write)],
            };
            var outcome = await Record(command, Decide, extras, cancellation);
            if (outcome.Succeeded || !isOutdated)
            {
                return outcome;
            }

            Decision<TEvent> Decide(TState state)
            {
                isOutdated = !revisionOf(state).Equals(revisionOf(before));
                return isOutdated ? CommonRefusals.StaleVersion(version) : decide(state).Then(_ => erasure.Decision);
            }
        }

        return contended ?? throw StorageException.Contended();
    }

    /// <summary>Appends the decision. Overridden by grains that change other data with it.</summary>
    protected virtual Task<Outcome<Versioned<TState>>> AppendDecision(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    ) => journal.Record(command, decide, extras, cancellation);

    /// <summary>Called after each successful command.</summary>
    protected virtual void OnRecorded(AppendExtras extras) { }
}
