using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Journals;

/// <summary>What is written in the same transaction as a decision.</summary>
/// <param name="Texts">Texts that its events refer to by hash.</param>
/// <param name="ExtraStatements">Statements on personal data, which is never in the event log.</param>
/// <param name="SkipsEmptyCommand">
/// True if a command without events need not be remembered, because repeating it gives the same result.
/// </param>
internal sealed record AppendExtras(
    ImmutableArray<StoredText> Texts,
    ImmutableArray<Statement> ExtraStatements,
    bool SkipsEmptyCommand = false
)
{
    /// <summary>
    /// True if texts of events are erased in the same transaction. The snapshot can have them, and is removed first.
    /// </summary>
    public bool ErasesTexts { get; init; }

    /// <summary>
    /// The payloads of events that are recorded with an erasure. Unsaved forms keep the words that these still have.
    /// </summary>
    public ImmutableArray<string> PayloadsWhoseTextsAreKept { get; init; } = [];

    /// <summary>
    /// True if a repeated command may return the current state, so that a long stream need not be replayed.
    /// </summary>
    public bool RepeatMayReturnCurrentState { get; init; }

    /// <summary>
    /// True if the command usually begins its stream. A journal that is not loaded then tries it without a read: the
    /// append fails if there are events.
    /// </summary>
    public bool IsLikelyFirstAppend { get; init; }

    public CommandOptions Options =>
        (SkipsEmptyCommand ? CommandOptions.SkipsEmptyCommand : 0)
        | (RepeatMayReturnCurrentState ? CommandOptions.RepeatMayReturnCurrentState : 0)
        | (IsLikelyFirstAppend ? CommandOptions.IsLikelyFirstAppend : 0);

    public Decision<TEvent> AddTo<TEvent>(Decision<TEvent> decision) =>
        decision.Refusal is not null ? decision : decision.Storing(Texts) with { Statements = [.. ExtraStatements, .. decision.Statements], RemovesSnapshot = ErasesTexts || decision.RemovesSnapshot };

    public static AppendExtras None { get; } = new(Texts: [], ExtraStatements: []);

    public static AppendExtras SkipIfNoEvents { get; } = new(Texts: [], ExtraStatements: [], SkipsEmptyCommand: true);
}

internal sealed record ErasurePlan<TEvent>(Decision<TEvent> Decision, AppendExtras Extras);

internal abstract partial class EventSourcedGrain<TState, TEvent>
{
    protected async Task<Versioned<TState>?> LoadCurrent(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists ? current : null;
    }

    protected Task<Outcome<Versioned<TState>>> Record(Command command, Func<TState, Decision<TEvent>> decide, CancellationToken cancellation) => Record(command, decide, AppendExtras.None, cancellation);

    protected Task<Outcome<Versioned<TState>>> Record(Command command, Func<TState, Decision<TEvent>> decide, AppendExtras extras, CancellationToken cancellation) =>
        Commit(command, it => extras.AddTo(decide(it)), extras.Options, cancellation);

    protected Task<Outcome<Versioned<TState>>> RecordAndEraseEarlier(Command command, Func<TState, Decision<TEvent>> decide, CancellationToken cancellation, string reason = ErasedTexts.AfterCorrection) =>
        Execute(command, it => decide(it).ErasingEarlierVersions(reason), cancellation);

    protected Task<Outcome<Versioned<TState>>> RecordAndErase(Command command, Func<TState, Decision<TEvent>> decide, Func<TState, ImmutableArray<TEvent>, Task<ErasurePlan<TEvent>>> plan, Func<TState, object> revisionOf, CancellationToken cancellation, Refusal? contended = null)
    {
        return PlanAndCommit(command, decide, new(Plan, revisionOf, contended), CommandOptions.None, cancellation);

        async Task<Decision<TEvent>> Plan(TState state, ImmutableArray<TEvent> events)
        {
            var planned = await plan(state, events);
            return planned.Extras.AddTo(planned.Decision);
        }
    }
}
