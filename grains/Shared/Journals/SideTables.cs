using System.Collections.Immutable;
using NetworkBackend.Callers;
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

    /// <summary>The same for statements with a <see cref="Statement.Rule"/>. Returns false if a rule refused them; then nothing was written.</summary>
    /// <exception cref="StorageException">The result is unknown.</exception>
    public static async Task<bool> TryWrite(
        this IEventStore store,
        ImmutableArray<Statement> rows,
        DateTimeOffset at,
        CancellationToken cancellation
    ) =>
        await store.Append(
            new(
                Stream: "beside",
                Expected: 0,
                Events: [],
                Texts: [],
                Personal: rows,
                Message: null,
                Command: null,
                By: Caller.System,
                At: at
            ),
            cancellation
        )
            is not AppendResult.Broken;
}
