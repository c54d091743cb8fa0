using NetworkBackend.Journals;

namespace NetworkBackend.Shared.Journals;

/// <summary>The event history of one grain, and the only way to change its state.</summary>
internal interface IJournal<TState, TEvent>
{
    /// <summary>The name of the stream: the grain's type and key.</summary>
    string Stream { get; }

    /// <summary>The state that is durable, with its version.</summary>
    Versioned<TState> LastCommit { get; }

    /// <summary>Outbox messages that are durable but not delivered yet, by version, oldest first.</summary>
    ImmutableSortedDictionary<long, string> UndeliveredMessages { get; }

    /// <summary>
    /// Decides a command, appends its events and returns the new state when they are durable. A command that was
    /// carried out before returns the state of that time. Commands that arrive during a commit build on the ones before
    /// them and share the next commit.
    /// </summary>
    /// <param name="command">Id, caller and expected version.</param>
    /// <param name="decide">The pure decision. It may be called several times.</param>
    /// <param name="extras">What else is written in the same transaction.</param>
    /// <param name="cancellation">Stops waiting. An append that has started completes.</param>
    /// <exception cref="StorageException">The database is unavailable. The same command can be sent again.</exception>
    Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    );

    /// <summary>The state as of an earlier version.</summary>
    Task<TState> ReadStateAtVersion(long version, CancellationToken cancellation);

    /// <summary>Every event so far with the state after it, oldest first.</summary>
    IAsyncEnumerable<(RecordedEvent Event, TState After)> ReadHistory(CancellationToken cancellation);

    /// <summary>
    /// The events that list texts as erased, after a restore has erased them again. Empty if events list all of them
    /// already.
    /// </summary>
    Task<ImmutableArray<TEvent>> RepeatedErasureEvents(
        ImmutableArray<string> hashes,
        StoredText reason,
        CancellationToken cancellation
    );

    /// <summary>
    /// Marks the message of a version as delivered: immediately in memory, and in the database when the task completes.
    /// </summary>
    Task MarkDelivered(long version, CancellationToken cancellation);

    /// <summary>
    /// Waits until <see cref="LastCommit"/> includes every append of this activation that is committed. Readers of
    /// the change log see a commit at once, and may ask for the resource before this activation knows the result.
    /// </summary>
    Task WaitForCommitsInFlight(CancellationToken cancellation);

    /// <summary>Reads the stream before the first use. After a failed append it is read again automatically.</summary>
    Task Load(CancellationToken cancellation);

    /// <summary>Reads new events from the database, because another activation may have appended some.</summary>
    Task ReadNewEvents(CancellationToken cancellation);
}

/// <summary>A state with its version.</summary>
internal sealed record Versioned<TState>(TState State, long Version);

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

    public static AppendExtras None { get; } = new(Texts: [], ExtraStatements: []);

    public static AppendExtras SkipIfNoEvents { get; } = new(Texts: [], ExtraStatements: [], SkipsEmptyCommand: true);
}
