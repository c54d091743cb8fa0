using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>An event to insert.</summary>
/// <param name="Position">Its position in the event log.</param>
/// <param name="PreviousHash">The hash of the event before it in its stream.</param>
/// <param name="FollowsEventInBatch">True if the same batch inserts the event before it.</param>
internal sealed record EventRow(
    int ItemIndex,
    long Position,
    HashedEvent Event,
    byte[] Hash,
    byte[] PreviousHash,
    bool FollowsEventInBatch
);

internal sealed record CommandRow(
    int ItemIndex,
    string Stream,
    NewCommand Command,
    long Version,
    long Position,
    DateTimeOffset At
);

internal sealed record TextRow(int ItemIndex, string Stream, StoredText Text);

internal sealed record OutboxRow(int ItemIndex, string Stream, long Version, string Message, DateTimeOffset At);

/// <summary>The rows of a batch by kind, each kind in the order of its items.</summary>
internal sealed class WriteBatch
{
    public List<CommandRow> Commands { get; } = [];

    public List<TextRow> Texts { get; } = [];

    public List<EventRow> Events { get; } = [];

    /// <summary>Rows of the read model and personal data, and single statements.</summary>
    public List<BatchStatement> OtherStatements { get; } = [];

    public List<OutboxRow> OutboxMessages { get; } = [];

    /// <summary>
    /// Commands first, so that a repeated command is detected before anything else; then the rows that others refer to;
    /// then the rest.
    /// </summary>
    public List<BatchStatement> ToStatements(IBatchInsertBuilder inserts) =>
        [
            .. inserts.StatementsForCommands(Commands),
            .. inserts.StatementsForTexts(Texts),
            .. inserts.StatementsForEvents(Events),
            .. inserts.StatementsForOtherRows(Increments.MergeIncrementsOfSameRow(OtherStatements)),
            .. inserts.StatementsForOutbox(OutboxMessages),
        ];
}
