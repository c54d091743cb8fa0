using NetworkBackend.Journals;

namespace NetworkBackend.Shared.Journals;

/// <summary>Writes data that is not part of the event log.</summary>
internal static class SideTables
{
    /// <summary>Writes rows that no event describes, in one transaction. They are durable when this returns.</summary>
    /// <exception cref="StorageException">The result is unknown.</exception>
    public static Task Write(
        this IEventStore store,
        ImmutableArray<Statement> rows,
        DateTimeOffset at,
        CancellationToken cancellation
    ) => store.TryWrite(rows, at, cancellation);

    /// <summary>
    /// The same for statements with a <see cref="Statement.ConstraintName"/>. Returns false if a rule refused them;
    /// then nothing was written.
    /// </summary>
    /// <exception cref="StorageException">The result is unknown.</exception>
    public static async Task<bool> TryWrite(
        this IEventStore store,
        ImmutableArray<Statement> rows,
        DateTimeOffset at,
        CancellationToken cancellation
    ) =>
        await store.Append(
            new AppendRequest(
                Stream: "beside",
                ExpectedVersion: 0,
                Events: [],
                Texts: [],
                ExtraStatements: rows,
                OutboxJson: null,
                CommandToRemember: null,
                By: Caller.System,
                At: at
            ),
            cancellation
        )
            is not AppendResult.ConstraintViolated;
}
