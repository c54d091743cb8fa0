namespace NetworkBackend.Shared.Journals;

/// <summary>How a command is run. What it writes is said by its <see cref="Decision{TEvent}"/>.</summary>
[Flags]
internal enum CommandOptions
{
    None = 0,

    /// <summary>A command without events is not remembered, because repeating it gives the same result.</summary>
    SkipsEmptyCommand = 1,

    /// <summary>A repeated command may return the current state, so that a long stream need not be replayed.</summary>
    RepeatMayReturnCurrentState = 2,

    /// <summary>
    /// The command usually begins its stream. A journal that is not loaded then tries it without a read: the append
    /// fails if there are events.
    /// </summary>
    IsLikelyFirstAppend = 4,

    /// <summary>
    /// The caller waits up to two seconds for the outbox, so that its next request sees the consequences. Not for a
    /// command whose caller receives the message.
    /// </summary>
    WaitsForOutbox = 8,
}
