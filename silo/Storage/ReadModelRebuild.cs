using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Rebuilds the read model from the event log. Appends wait meanwhile, and readers see the old rows until it is
/// complete.
/// </summary>
internal sealed class ReadModelRebuild(IDatabase database, IEnumerable<IReplay> replays)
{
    /// <summary>A row of the table <c>installation</c> that exists while a rebuild is due.</summary>
    public const string Due = "rebuild-due";

    private const int Page = 500;

    private static readonly string events =
        $"SELECT stream, {EventStore.Columns} FROM journal WHERE position > @p0 AND position <= @p1 ORDER BY position";

    /// <summary>Rebuilds the read model if a schema migration or new search terms require it.</summary>
    /// <param name="cancellation">Cancels it without any change.</param>
    /// <param name="progress">Is notified of the last event only after the commit.</param>
    /// <returns>1 if it was rebuilt, otherwise 0.</returns>
    public async Task<int> RebuildIfDue(CancellationToken cancellation, PreparationProgress? progress = null) =>
        await database.RunInTransaction(IsDue, hasNoTimeLimit: true)
        && await Rebuild(onlyIfDue: true, progress, cancellation) is not null
            ? 1
            : 0;

    /// <summary>
    /// Empties the tables and replays all events in the order of their positions, in one transaction.
    /// </summary>
    /// <returns>The number of events.</returns>
    /// <exception cref="InvalidDataException">A row violates a rule that the events should guarantee.</exception>
    public async Task<long> Rebuild(CancellationToken cancellation) =>
        (await Rebuild(onlyIfDue: false, null, cancellation))!.Value;

    /// <summary>
    /// Returns null if the rebuild was no longer due when this process got the lock of the event log.
    /// </summary>
    private Task<long?> Rebuild(bool onlyIfDue, PreparationProgress? progress, CancellationToken cancellation) =>
        database.RunInTransaction(session => Rebuild(session, onlyIfDue, progress, cancellation), hasNoTimeLimit: true);

    private async ValueTask<long?> Rebuild(
        ISession session,
        bool onlyIfDue,
        PreparationProgress? progress,
        CancellationToken cancellation
    )
    {
        var head = (await session.Query([JournalSql.LockAndReadEnd(KnownEvent.None)], row => row.Long("position")))[0];
        if (onlyIfDue && !await IsDue(session))
        {
            return null;
        }

        progress?.OnStep("Rebuilding the read model and the search index.");
        var tables = replays.SelectMany(replay => replay.Tables).Distinct().ToList();
        SqliteSearchIndexSuspension? suspended = null;
        if (database is SqliteDatabase && tables.Contains(SearchDocument.Table))
        {
            suspended = await SqliteSearchIndexSuspension.DropTriggersAndClear(session);
        }

        foreach (var table in tables)
        {
            await session.RunScript($"DELETE FROM {table}");
        }

        await ReplayEvents(session, head, progress, cancellation);
        if (suspended is not null)
        {
            await suspended.RebuildAndRestoreTriggers();
        }

        await session.Execute($"DELETE FROM installation WHERE name = {Due}");
        FailurePoint.TriggerIfSelected("rebuild-indexed");
        await session.Commit();
        progress?.OnReplayed(head, head);
        return head;
    }

    private async ValueTask ReplayEvents(
        ISession session,
        long head,
        PreparationProgress? progress,
        CancellationToken cancellation
    )
    {
        var lastPositions = await session.Query($"SELECT max(position) AS position FROM journal GROUP BY stream", row =>
            row.Long("position")
        );
        StreamReplays streams = new(
            replays.ToDictionary(it => it.GrainTypeName, StringComparer.Ordinal),
            [.. lastPositions]
        );
        for (long after = 0; after < head; after += Page)
        {
            cancellation.ThrowIfCancellationRequested();
            progress?.OnReplayed(after, head);
            var found = await session.Query([new Statement(events, [after, after + Page])], row =>
                (Stream: row.Text("stream"), Event: EventStore.ToEvent(row))
            );

            // PostgreSQL keeps each version of a feed's counter until the commit, and reads them all at each write.
            var rows = Increments.MergeIncrementsOfSameRow([
                .. found.SelectMany(it => streams.ProjectEvent(it.Stream, it.Event)),
            ]);
            await WriteRows(session, [.. rows.Select(it => it.Statement)]);
            FailurePoint.TriggerIfSelected("rebuild-replayed");
        }
    }

    private static async ValueTask<bool> IsDue(ISession session) =>
        !(await session.Query($"SELECT value FROM installation WHERE name = {Due}", row => row.Text("value"))).IsEmpty;

    private static async ValueTask WriteRows(ISession session, IReadOnlyList<Statement> rows)
    {
        var affected = await session.Execute(rows);
        for (var i = 0; i < affected.Length; i++)
        {
            if (affected[i] == 0 && rows[i].ConstraintName is { } rule)
            {
                throw new InvalidDataException($"the event log violates the rule {rule}");
            }
        }
    }

    /// <summary>Keeps the state of a stream only until its last event, so that years of news fit in memory.</summary>
    private sealed class StreamReplays(Dictionary<string, IReplay> concepts, HashSet<long> lastPositions)
    {
        private readonly Dictionary<string, IStreamReplay> _open = new(StringComparer.Ordinal);

        public IEnumerable<BatchStatement> ProjectEvent(string stream, RecordedEvent recorded)
        {
            if (!concepts.TryGetValue(stream.Split('/')[0], out var concept))
            {
                return [];
            }

            if (!_open.Remove(stream, out var replay))
            {
                replay = concept.StartStream(stream);
            }

            if (!lastPositions.Contains(recorded.Position))
            {
                _open.Add(stream, replay);
            }

            return replay
                .ApplyEventAndGetRows(recorded)
                .Select(row => BatchStatement.ForEventRow(work: 0, row, recorded.Position));
        }
    }
}
