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
    /// <param name="cancellation">Stops waiting. An append that has started completes.</param>
    /// <exception cref="StorageException">The database is unavailable. The same command can be sent again.</exception>
    Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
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
