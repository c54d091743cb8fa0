using System.Globalization;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Silo.Backups.Copying;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Detects at the start that the database was replaced by an older copy. Followers of changes may have seen events that
/// no longer exist, so a new epoch has to begin, which makes them resync (docs/design/storage.md#restores).
/// </summary>
internal sealed class RestoreDetector(
    StorageOptions options,
    IDatabase database,
    DatabaseClaim claim,
    RestoreDueFile due,
    RestoreErasures erasures,
    MissedErasures missed,
    CopiedErasures copied,
    LossBeginning loss,
    RestoreRecord record,
    TimeProvider clock
)
{
    /// <inheritdoc cref="RestoreDueFile.DemandNoInterruptedRestore"/>
    public void DemandNoInterruptedRestore() => due.DemandNoInterruptedRestore();

    /// <summary>
    /// After a declared restore, erases again what was erased since the copy was made, and begins a new epoch.
    /// Otherwise checks that the event log is the known one, and repeats the erasures that only the copy had.
    /// </summary>
    /// <exception cref="StartRefusedException">The event log differs, and no restore was declared.</exception>
    public async Task BeginEpochOrVerify(CancellationToken cancellation)
    {
        await Rehearsal.DemandFolderIsMarkedLikeDatabase(options, database, cancellation);
        if (await due.IsFirstStartAfterRestore(cancellation) || options.WasRestored)
        {
            await copied.MergeIntoLog(cancellation);
            await AcceptDeclaredRestore(cancellation);
        }
        else
        {
            await due.DemandEpochBegun(cancellation);
            await missed.ThrowIfAnyMissed(cancellation);
            await claim.KnownJournalState.VerifyAtStart(cancellation);
        }

        // In a cluster, the other silos would keep in memory what this erases.
        if (options.IsSingleProcess)
        {
            await RepeatCopiedErasures(cancellation);
        }

        await record.LoadLastRestore(cancellation);
    }

    /// <summary>
    /// The same before <c>--prepare</c>. It leaves the new epoch to the start, because each declared restore begins
    /// one.
    /// </summary>
    /// <exception cref="StartRefusedException">The event log differs, and no restore was declared.</exception>
    public async Task VerifyUnlessRestoreDeclared(CancellationToken cancellation)
    {
        if (!await due.IsFirstStartAfterRestore(cancellation) && !options.WasRestored)
        {
            await BeginEpochOrVerify(cancellation);
        }
    }

    /// <summary>The files are written last. If the process dies before that, the next start repeats these steps.</summary>
    private async Task AcceptDeclaredRestore(CancellationToken cancellation)
    {
        List<Statement> endings =
        [
            RestoreDueFile.MarkEpochBegunStatement,
            LostCommitsMarker.ClearMarkStatement(claim.HolderName),
            CopyFindings.GoneBack.ClearAllStatement,
            CopyFindings.UnconfirmedSecret.ClearAllStatement,
            InstallationTimes.ClearStatement(ServerTroubleTasks.UrgentSince),
        ];
        var lostFrom = await loss.Find(clock.Now(), cancellation);
        await erasures.EraseAgain(cancellation);
        if (options.WasRestored || !due.IsForKeyReplacementOnly)
        {
            var isPlannedMove = due.IsForPlannedMove && !options.WasRestored;
            await record.RecordLossAndDueRemovals(lostFrom, isPlannedMove, cancellation);
            endings.Add(CopiedErasures.MarkRepeatedStatement);
        }
        else if (await LostCommitsMarker.IsMarked(database, cancellation))
        {
            throw new StartRefusedException(LostCommitsMarker.Sentence);
        }

        var epoch = await RaiseEpoch([.. endings]);
        FailurePoint.TriggerIfSelected("restore-raised");
        await claim.KnownJournalState.AcceptAfterRestore(epoch, cancellation);
        due.Delete();
    }

    /// <summary>
    /// Has the effects of a restore, but is not the operator's: the anchors go on, and the trouble stays until she has
    /// chosen between this data and a newer backup.
    /// </summary>
    private async Task RepeatCopiedErasures(CancellationToken cancellation)
    {
        await copied.MergeIntoLog(cancellation);
        FailurePoint.TriggerIfSelected("restore-erasures-merged");
        if (!await copied.IsRepeatDue(cancellation))
        {
            return;
        }

        var lostFrom = await loss.Find(clock.Now(), cancellation);
        await erasures.EraseAgain(cancellation);
        await record.RecordLossAndDueRemovals(lostFrom, isPlannedMove: false, cancellation);
        await RaiseEpoch([CopiedErasures.MarkRepeatedStatement]);
    }

    /// <summary>
    /// An epoch is the second in which it began. A counter could repeat: the copy may be older than another restore,
    /// whose epoch it does not know.
    /// </summary>
    /// <param name="endings">Executed in the same transaction.</param>
    private Task<long> RaiseEpoch(Statement[] endings) =>
        database.RunInTransaction(async session =>
        {
            var rows = await session.Query($"SELECT value FROM installation WHERE name = {"epoch"}", row =>
                row.Text("value")
            );
            var known = rows[0];
            var epoch = Math.Max(
                long.Parse(known, CultureInfo.InvariantCulture) + 1,
                clock.GetUtcNow().ToUnixTimeSeconds()
            );
            await session.Execute(
                $"UPDATE installation SET value = {epoch.ToString(CultureInfo.InvariantCulture)} WHERE name = {"epoch"}"
            );
            await session.Execute(endings);
            await session.Commit();
            return epoch;
        });
}
