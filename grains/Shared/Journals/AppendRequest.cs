namespace NetworkBackend.Shared.Journals;

/// <summary>What to append.</summary>
/// <param name="ExpectedVersion">The version that it must have, also without events; the events get the versions after
/// it. <see cref="AnyVersion"/> for a stream of shared events.</param>
/// <param name="Events">The events; empty to remember only the command.</param>
/// <param name="Texts">Texts that the events refer to. Existing ones stay unchanged.</param>
/// <param name="ExtraStatements">
/// Statements on personal data in the same transaction. A rebuild does not repeat them.
/// </param>
/// <param name="OutboxJson">The outbox message for the last event, as JSON; null for none.</param>
/// <param name="CommandToRemember">The command to remember; null for none.</param>
/// <param name="By">The caller.</param>
/// <param name="At">The time of the decision, in whole microseconds.</param>
/// <param name="PrecedingAppend">
/// The append that this one builds on, if it is still running. The result is stale if another append wrote the expected
/// version.
/// </param>
internal sealed record AppendRequest(
    string Stream,
    long ExpectedVersion,
    ImmutableArray<NewEvent> Events,
    ImmutableArray<StoredText> Texts,
    ImmutableArray<Statement> ExtraStatements,
    string? OutboxJson,
    NewCommand? CommandToRemember,
    Caller By,
    DateTimeOffset At,
    Predecessor? PrecedingAppend = null
)
{
    /// <summary>No expected version, for streams that have only shared events.</summary>
    public const long AnyVersion = -1;

    /// <summary>
    /// Events of streams with many writers: those that follow from these events, or those of the stream itself.
    /// </summary>
    public ImmutableArray<SharedEvent> SharedEvents { get; init; } = [];

    /// <summary>True when it appends nothing to the event log.</summary>
    public bool IsWithoutEvents => Events.IsEmpty && SharedEvents.IsEmpty;

    /// <summary>The refusal for a constraint that the append has violated.</summary>
    public Refusal RefusalFor(string constraintName) =>
        ExtraStatements.FirstOrDefault(it => it.ConstraintName == constraintName)?.Refusal
        ?? CommonRefusals.ConstraintViolation(constraintName);
}

/// <summary>An event to append.</summary>
/// <param name="Type">Its public name, e.g. <c>update.published</c>.</param>
/// <param name="Payload">Its content as JSON, without any text that people wrote and without personal data.</param>
/// <param name="ReadModelRows">The read model's rows that depend on it.</param>
internal sealed record NewEvent(string Type, string Payload, ImmutableArray<Statement> ReadModelRows);

/// <summary>
/// An event of a stream that many writers share. The storage assigns its version at the commit, so that the writers
/// need not coordinate.
/// </summary>
/// <param name="Stream">The stream; nothing else is appended to it.</param>
/// <param name="Type">Its public name.</param>
/// <param name="Payload">Its content as JSON.</param>
/// <param name="By">The caller who caused it.</param>
/// <param name="RowsForVersion">The read model's rows that depend on it, given its version.</param>
internal sealed record SharedEvent(
    string Stream,
    string Type,
    string Payload,
    Caller By,
    Func<long, ImmutableArray<Statement>> RowsForVersion
);

/// <summary>A text that people wrote. It is stored beside the event log, so that it can be redacted.</summary>
/// <param name="Hash">
/// Lower-case hex SHA-256, unique for each text of a stream. The aggregate defines what it covers.
/// </param>
/// <param name="Title">Its title, or empty.</param>
/// <param name="Summary">The beginning, as plain text.</param>
/// <param name="Body">The whole text.</param>
internal sealed record StoredText(string Hash, string Title, string Summary, string Body)
{
    /// <summary>Search terms; empty for texts that are not searched.</summary>
    public string SearchIndexTerms { get; init; } = "";
}

/// <summary>
/// An append that another one builds on. The command alone does not identify it: two activations may have tried it, and
/// only one succeeded.
/// </summary>
/// <param name="At">When it was decided, in whole microseconds.</param>
internal sealed record Predecessor(string CommandId, DateTimeOffset At);

/// <summary>A command to remember.</summary>
/// <param name="Id">Its id, unique in the whole event log.</param>
/// <param name="Fingerprint">A digest of the request.</param>
internal sealed record NewCommand(string Id, string Fingerprint);
