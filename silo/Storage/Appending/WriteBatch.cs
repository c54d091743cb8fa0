using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>An event to insert.</summary>
/// <param name="Item">The index of its item.</param>
/// <param name="Position">Its position in the event log.</param>
/// <param name="It">The event.</param>
/// <param name="Previous">The hash of the event before it in its stream.</param>
/// <param name="Follows">True if the same batch inserts the event before it.</param>
internal sealed record EventRow(int Item, long Position, HashedEvent It, byte[] Hash, byte[] Previous, bool Follows);

internal sealed record CommandRow(
    int Item,
    string Stream,
    NewCommand Command,
    long Version,
    long Position,
    DateTimeOffset At
);

internal sealed record TextRow(int Item, string Stream, StoredText Text);

internal sealed record OutboxRow(int Item, string Stream, long Version, string Message, DateTimeOffset At);

/// <summary>The rows of a batch by kind, each kind in the order of its items.</summary>
internal sealed class WriteBatch
{
    public List<CommandRow> Commands { get; } = [];

    public List<TextRow> Texts { get; } = [];

    public List<EventRow> Events { get; } = [];

    /// <summary>Rows of the read model and personal data, and single statements.</summary>
    public List<BatchStatement> Rows { get; } = [];

    public List<OutboxRow> Messages { get; } = [];

    /// <summary>Commands first, so that a repeated command is detected before anything else; then the rows that others refer to; then the rest.</summary>
    public List<BatchStatement> Steps(IInserts inserts) =>
        [
            .. inserts.Commands(Commands),
            .. inserts.Texts(Texts),
            .. inserts.Events(Events),
            .. inserts.Rows(Increments.Summed(Rows)),
            .. inserts.Messages(Messages),
        ];
}
