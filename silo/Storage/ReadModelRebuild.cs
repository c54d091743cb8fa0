using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>Rebuilds the read model from the event log. Appends wait meanwhile, and readers see the old rows until it is complete.</summary>
internal sealed class ReadModelRebuild(IDatabase database, IEnumerable<IReplay> replays)
{
    /// <summary>A row of the table <c>installation</c> that exists while a rebuild is due.</summary>
    public const string Due = "rebuild-due";

    private const int Page = 500;

    private static readonly string events = $"SELECT stream, {EventStore.Columns} FROM journal WHERE position > @p0 AND position <= @p1 ORDER BY position";

    /// <summary>Rebuilds the read model if a schema migration or new search terms require it.</summary>
    /// <param name="cancellation">Cancels it without any change.</param>
    /// <param name="progress">Called with the number of replayed events, and of all events.</param>
    /// <returns>1 if it was rebuilt, otherwise 0.</returns>
    public async Task<int> RunIfDue(CancellationToken cancellation, Action<long, long>? progress = null) =>
        await database.Write(IsDue, hasNoTimeLimit: true) && await Run(onlyIfDue: true, progress, cancellation) is not null ? 1 : 0;

    /// <summary>Empties the tables and replays all events in the order of their positions, in one transaction.</summary>
    /// <returns>The number of events.</returns>
    /// <exception cref="InvalidDataException">A row violates a rule that the events should guarantee.</exception>
    public async Task<long> Run(CancellationToken cancellation) => (await Run(onlyIfDue: false, null, cancellation))!.Value;

    /// <summary>Returns null if the rebuild was no longer due when this process got the lock of the event log.</summary>
    private Task<long?> Run(bool onlyIfDue, Action<long, long>? progress, CancellationToken cancellation) => database.Write<long?>(async session =>
    {
        var head = (await session.Query([JournalSql.Lock(KnownEvent.None)], row => row.Long("position")))[0];
        if (onlyIfDue && !await IsDue(session))
        {
            return null;
        }

        foreach (var table in replays.SelectMany(replay => replay.Tables).Distinct())
        {
            await session.Script($"DELETE FROM {table}");
        }

        var concepts = replays.ToDictionary(replay => replay.Name, StringComparer.Ordinal);
        var streams = new Dictionary<string, IStreamReplay>(StringComparer.Ordinal);
        for (long after = 0; after < head; after += Page)
        {
            cancellation.ThrowIfCancellationRequested();
            var found = await session.Query(
                [new Statement(events, [after, after + Page])], row => (Stream: row.Text("stream"), Event: EventStore.ToEvent(row)));
            await Replay(session, [.. found.SelectMany(it => Rows(it.Stream, it.Event))]);
            progress?.Invoke(Math.Min(after + Page, head), head);
        }

        await session.Execute($"DELETE FROM installation WHERE name = {Due}");
        await session.Commit();
        return head;

        IEnumerable<Statement> Rows(string stream, RecordedEvent it)
        {
            if (!concepts.TryGetValue(stream.Split('/')[0], out var replay))
            {
                return [];
            }

            if (!streams.TryGetValue(stream, out var next))
            {
                streams.Add(stream, next = replay.Start(stream));
            }

            return next.Next(it).Select(statement => statement.At(it.Position));
        }
    }, hasNoTimeLimit: true);

    private static async ValueTask<bool> IsDue(ISession session) =>
        !(await session.Query($"SELECT value FROM installation WHERE name = {Due}", row => row.Text("value"))).IsEmpty;

    private static async ValueTask Replay(ISession session, IReadOnlyList<Statement> rows)
    {
        var affected = await session.Execute(rows);
        for (var i = 0; i < affected.Length; i++)
        {
            if (affected[i] == 0 && rows[i].Rule is { } rule)
            {
                throw new InvalidDataException($"the event log violates the rule {rule}");
            }
        }
    }
}
