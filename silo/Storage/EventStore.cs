using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>The event log, on both databases.</summary>
internal sealed class EventStore(
    IDatabase database,
    CommitQueue queue,
    SqliteErasurePurger erased,
    ErasureLog log,
    MaintenanceMetrics metrics
) : IEventStore
{
    private const int HashesAtOnce = 100;

    /// <summary>The columns for <see cref="ToEvent"/>.</summary>
    internal static readonly string Columns =
        $"position, version, type, payload, {EventTexts.StoredTextsSql("journal")} AS texts, person, organisation, role, command, at";

    private static readonly string page =
        $"SELECT {Columns} FROM journal WHERE stream = @p0 AND version > @p1 ORDER BY version LIMIT @p2";

    public async Task<ImmutableArray<RecordedEvent>> Read(
        string stream,
        long after,
        int limit,
        CancellationToken cancellation
    ) => await database.Read(new Statement(page, [stream, after, limit]), ToEvent, cancellation);

    public async Task<AppendResult> Append(AppendRequest request, CancellationToken cancellation)
    {
        if (
            (
                request.ExpectedVersion < 0
                && (request.ExpectedVersion != AppendRequest.AnyVersion || !request.Events.IsEmpty)
            ) || (request.OutboxJson is not null && request.Events.IsEmpty)
        )
        {
            throw new ArgumentException(
                "a version is never negative, and outbox messages need an event",
                nameof(request)
            );
        }

        try
        {
            var result = await queue.Add(new AppendItem(request), cancellation);
            if (result is AppendResult.DuplicateCommand)
            {
                await ConfirmReplication(cancellation);
            }

            return result;
        }
        catch (StorageException error) when (error.IsFull)
        {
            metrics.NoteFullDisk();
            throw;
        }
        finally
        {
            // Also if the outcome is unknown.
            if (request.ExtraStatements.Any(it => it.IsErasure))
            {
                erased.RequestPurge();
            }
            else if (request.ExtraStatements.Any(it => it.LogsRemoval))
            {
                log.RequestWrite();
            }
        }
    }

    public async Task<RecordedCommand?> FindCommand(string id, CancellationToken cancellation)
    {
        var commands = await database.Read(JournalSql.SelectCommandById(id), JournalSql.ToCommand, cancellation);
        var command = commands.FirstOrDefault();
        if (command is not null)
        {
            await ConfirmReplication(cancellation);
        }

        return command;
    }

    public async Task<ImmutableDictionary<string, StoredText>> ReadTexts(
        string stream,
        IReadOnlyCollection<string> hashes,
        CancellationToken cancellation
    )
    {
        var found = ImmutableDictionary.CreateBuilder<string, StoredText>();
        foreach (var some in hashes.Distinct().Chunk(HashesAtOnce))
        {
            var places = string.Join(", ", Enumerable.Range(1, some.Length).Select(place => $"@p{place}"));
            var query = new Statement(
                $"SELECT hash, title, summary, body FROM content WHERE stream = @p0 AND NOT redacted AND hash IN ({places})",
                [stream, .. some]
            );
            found.AddRange(
                (await database.Read(query, ToText, cancellation)).Select(text => KeyValuePair.Create(text.Hash, text))
            );
        }

        return found.ToImmutable();
    }

    public async Task<ImmutableArray<OutboxMessage>> ReadOutbox(string stream, CancellationToken cancellation) =>
        await database.Read(
            Statement.Of($"SELECT version, message FROM untold WHERE stream = {stream} ORDER BY version"),
            row => new OutboxMessage(row.Long("version"), row.Text("message")),
            cancellation
        );

    public async Task<ImmutableArray<string>> StreamsWithOutbox(
        string? after,
        int limit,
        CancellationToken cancellation
    ) =>
        await database.Read(
            Statement.Of(
                $"SELECT DISTINCT stream FROM untold WHERE stream > {after ?? string.Empty} ORDER BY stream LIMIT {limit}"
            ),
            row => row.Text("stream"),
            cancellation
        );

    public Task MarkDelivered(string stream, long version, CancellationToken cancellation) =>
        queue.Add(new StatementItem(JournalSql.DeleteOutboxMessages(stream, version)), cancellation);

    /// <summary>
    /// Makes sure that a standby has a recorded command: the response to its commit may have been lost before a standby
    /// had it. A later commit that waits for the standby proves that it has both.
    /// </summary>
    private async Task ConfirmReplication(CancellationToken cancellation) =>
        await queue.Add(new StatementItem(JournalSql.TouchJournalHead()), cancellation);

    internal static RecordedEvent ToEvent(IRow row) =>
        new(
            row.Long("position"),
            row.Long("version"),
            row.Text("type"),
            EventTexts.PayloadWithTextsInserted(row.Text("payload"), row.TextOrNull("texts")),
            row.TextOrNull("person"),
            row.TextOrNull("organisation"),
            row.Text("role"),
            row.Time("at")
        )
        {
            CommandId = row.TextOrNull("command"),
        };

    private static StoredText ToText(IRow row) =>
        new(row.Text("hash"), row.Text("title"), row.Text("summary"), row.Text("body"));
}
