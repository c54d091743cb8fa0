using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Replaces a lost journal key and computes the hash of every event again. The proof that nobody changed the event log
/// before is lost with the old key. The anchors depend on it, too, so the next start begins a new epoch, as after a
/// restore. The old hashes are not kept, because a row in the database would have to say where the new ones begin, and
/// the verification would have to trust it.
/// </summary>
internal sealed class JournalKeyReplacement(
    StorageOptions options,
    DatabaseClaim claim,
    IDatabase database,
    JournalKey key
)
{
    private const int Page = 1000;

    /// <summary>Runs in one transaction. If it is interrupted, run it again.</summary>
    /// <param name="progress">Called with the number of finished events, and of all events.</param>
    /// <param name="cancellation">Cancels the wait for the lock on the database.</param>
    /// <exception cref="StartRefusedException">
    /// There is no event log, its key is not lost, or another server runs on the database.
    /// </exception>
    public async Task Run(Action<long, long> progress, CancellationToken cancellation)
    {
        await claim.Acquire(cancellation);
        if (!(await Tables.ListNames(database, cancellation)).Contains("journal_head"))
        {
            throw new StartRefusedException("There is no event log in this database.");
        }

        var proof = await key.ReplaceLostKey();
        var restore = new RestoreDueFile(options, database).RestoreNameForKeyReplacement();
        RestoreDueFile.Write(options.DataFolder, restore, anchored: 0);
        await database.RunInTransaction(
            async session =>
            {
                await RehashAllEvents(session, progress);
                await session.Execute([proof, RestoreDueFile.StoreRestoreNameStatement(restore)]);
                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );
    }

    private async ValueTask RehashAllEvents(ISession session, Action<long, long> progress)
    {
        var all = (await session.Query($"SELECT count(*) AS number FROM journal", row => row.Long("number")))[0];
        var stream = "";
        var version = 0L;
        var hash = HashedEvent.Beginning;
        var done = 0L;
        while (await ReadPageAfter(session, stream, version) is { IsEmpty: false } page)
        {
            List<Statement> changes = [];
            foreach (var (position, hashed) in page)
            {
                hash = hashed.ComputeHash(key.Bytes, hashed.Stream == stream ? hash : HashedEvent.Beginning);
                stream = hashed.Stream;
                version = hashed.Version;
                changes.Add(Statement.Of($"UPDATE journal SET hash = {hash} WHERE position = {position}"));
            }

            await session.Execute(changes);
            done += page.Length;
            progress(done, all);
        }
    }

    private static ValueTask<ImmutableArray<(long Position, HashedEvent Event)>> ReadPageAfter(
        ISession session,
        string stream,
        long version
    ) =>
        session.Query(
            $"SELECT position, stream, version, type, payload, person, organisation, role, command, at FROM journal WHERE (stream, version) > ({stream}, {version}) ORDER BY stream, version LIMIT {Page}",
            row => (row.Long("position"), HashChainVerifier.ToHashedEvent(row))
        );
}
