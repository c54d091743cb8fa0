using NetworkBackend.Restores;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Notes in a restored database which period it lacks, and which steps of <c>erased.log</c> are due.
/// <see cref="Hosting.RepeatedRemovals"/> goes on when the grains run.
/// </summary>
internal sealed class RestoreRecord(
    StorageOptions options,
    IDatabase database,
    IReadModel readModel,
    LastRestore last,
    TimeProvider clock
)
{
    /// <summary>The row of <c>installation</c> that has the time of a restore until its steps are repeated.</summary>
    public const string Unfinished = "restore-unfinished";

    /// <summary>The row of <c>installation</c> with the time of the last restore that lost something.</summary>
    public const string LostUntil = "lost-until";

    private const string LostFrom = "lost-from";
    private const int Page = 200;

    /// <summary>Safe to repeat.</summary>
    /// <param name="lostFrom">As <see cref="LossBeginning"/> has found it.</param>
    /// <param name="isPlannedMove">True if nothing should be lost. A due step proves that something is.</param>
    public async Task RecordLossAndDueRemovals(
        DateTimeOffset lostFrom,
        bool isPlannedMove,
        CancellationToken cancellation
    )
    {
        ErasureFile file = new(Path.Combine(options.DataFolder, DataFiles.Erased));
        foreach (var page in file.ReadRemovals().Chunk(Page))
        {
            cancellation.ThrowIfCancellationRequested();
            await ExecuteAndCommit([.. page.Select(RegisterRemovalStatement)]);
        }

        await LoadLastRestore(cancellation);
        if (last.IsUnfinished)
        {
            return;
        }

        if (isPlannedMove && !await HasDueRemovals(cancellation))
        {
            return;
        }

        var now = clock.Now();
        if (!await ContinuesEarlierRestore(now, cancellation))
        {
            await ExecuteAndCommit([
                InstallationTimes.SetStatement(LostFrom, lostFrom),
                Statement.Of($"UPDATE removal SET repeated = FALSE WHERE repeated"),
            ]);
        }
        else if (lostFrom < last.PeriodLost?.From)
        {
            await ExecuteAndCommit([InstallationTimes.SetStatement(LostFrom, lostFrom)]);
        }

        await ExecuteAndCommit([
            InstallationTimes.SetStatement(LostUntil, now),
            InstallationTimes.SetStatement(Unfinished, now),
            // A website may have removed a name since the backup, and its next poll can be a day away.
            Statement.Of($"UPDATE source_poll SET next = {now} WHERE next > {now}"),
        ]);
    }

    /// <summary>Reads the last restore, for the grains.</summary>
    public async Task LoadLastRestore(CancellationToken cancellation)
    {
        if (await InstallationTimes.Read(readModel, LostUntil, cancellation) is { } until)
        {
            last.PeriodLost = new(await InstallationTimes.Read(readModel, LostFrom, cancellation) ?? until, until);
            last.IsUnfinished = await InstallationTimes.Read(readModel, Unfinished, cancellation) is not null;
        }
    }

    /// <summary>Only what the backup does not know is due, and only for items that it has.</summary>
    private static Statement RegisterRemovalStatement(LoggedRemoval line) =>
        Statement.Of(
            $"""
            INSERT INTO removal (stream, step, number, reversed, due)
            VALUES ({line.Stream}, {line.RemovalStep}, {line.SequenceNumber}, {line.IsReversed},
              {!line.IsReversed} AND EXISTS (SELECT 1 FROM journal WHERE stream = {line.Stream}))
            ON CONFLICT (stream, step) DO UPDATE SET number = excluded.number, reversed = excluded.reversed, due = excluded.due
            WHERE removal.number < excluded.number
            """
        );

    /// <summary>
    /// True if staff are still checking a recent restore, as when <c>erased.log</c> was found only after it.
    /// </summary>
    private async Task<bool> ContinuesEarlierRestore(DateTimeOffset now, CancellationToken cancellation)
    {
        var open = await readModel.Query(
            $"SELECT type FROM restore_task WHERE type = {RestoreTaskTypes.Check} LIMIT 1",
            row => row.Text("type"),
            cancellation
        );
        return !open.IsEmpty && now - last.PeriodLost?.Until < LastRestore.MaxDoubtPeriod;
    }

    private async Task<bool> HasDueRemovals(CancellationToken cancellation)
    {
        var due = await readModel.Query(
            $"SELECT stream FROM removal WHERE due LIMIT 1",
            row => row.Text("stream"),
            cancellation
        );
        return !due.IsEmpty;
    }

    private Task<bool> ExecuteAndCommit(Statement[] statements) =>
        database.RunInTransaction(async session =>
        {
            await session.Execute(statements);
            await session.Commit();
            return true;
        });
}
