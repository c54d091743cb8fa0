using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// The mark with which a silo that misses commits stops the others. It replaces the holder in <c>journal_head</c>,
/// which every append checks. Only the incomplete database has it, so a complete primary needs no repair.
/// </summary>
/// <remarks>
/// <para>If a failover has lost commits, the first silo that notices sets a flag in the database. The flag stops all
/// silos until the operator accepts the loss by starting one silo with <c>--restored</c>.</para>
/// <para>Rejected alternative: Report lost commits to the other silos by a grain call. A silo that is down or starting
/// would miss the call.</para>
/// </remarks>
internal static class LostCommitsMarker
{
    public const string Holder = "commits-lost";

    public const string Sentence =
        "A silo has found that this database lacks acknowledged events. "
        + "Bring back a primary that has all events, or stop all silos, join their erased.log files and "
        + "start once with --restored: see docs/operate/cluster.md#lost-commits.";

    /// <summary>Marks the database and commits. The session must hold the lock of the event log.</summary>
    /// <param name="session">The transaction.</param>
    /// <param name="epoch">The epoch of the missing events. In a later one, an operator has accepted the loss.</param>
    public static async ValueTask MarkAndCommit(ISession session, long epoch)
    {
        var marked = await session.Execute(
            $"""
            UPDATE journal_head SET holder = {Holder}
            WHERE holder <> {Holder} AND (SELECT value FROM installation WHERE name = 'epoch')::bigint <= {epoch}
            """
        );
        if (marked is [> 0])
        {
            await session.MakeOtherProcessesRelock();
            await session.Commit();
        }
    }

    public static async Task<bool> IsMarked(IDatabase database, CancellationToken cancellation)
    {
        var query = Statement.Of($"SELECT holder FROM journal_head");
        return await database.Read(query, row => row.Text("holder"), cancellation) is [Holder];
    }

    /// <summary>Belongs in the transaction that raises the epoch. It takes the lock, so no mark slips in.</summary>
    public static Statement ClearMarkStatement(string newHolder) =>
        Statement.Of($"UPDATE journal_head SET holder = CASE WHEN holder = {Holder} THEN {newHolder} ELSE holder END");
}
