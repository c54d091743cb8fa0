using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Duties;

/// <summary>Runs a trial restore, and records its outcome for the operator's page.</summary>
/// <remarks>
/// Only a trial of the newest backup in a folder begins or ends a trouble. A backup that the operator names may be old,
/// or belong to another installation.
/// </remarks>
internal sealed class RecordedTrial(TrialRestore trial, IDatabaseCopy original, TimeProvider clock, Action<string> say)
{
    /// <exception cref="SiloRefusedException">The backup was not restored, and the trial may not be skipped.</exception>
    public async Task Run(TrialRequest request, CancellationToken cancellation)
    {
        var triesNewest = !File.Exists(Path.Combine(request.Folder, Manifest.Name));
        Manifest tried;
        try
        {
            tried = await trial.RestoreAndVerify(request.Folder, request.ScratchDatabase, cancellation);
        }
        catch (TrialSkippedException skipped) when (request.MaySkip)
        {
            say($"The trial restore was skipped. {skipped.Message}");
            await RecordOutcome(skipped.Reason);
            return;
        }
        catch (Exception error) when (error is not TrialSkippedException && !cancellation.IsCancellationRequested)
        {
            await RecordOutcome(triesNewest ? TrialOutcome.Failed : null);
            throw;
        }

        await RecordOutcome(triesNewest ? TrialOutcome.None : null);
        await RecordTime(tried);
    }

    private async Task RecordOutcome(TrialOutcome? outcome)
    {
        if (outcome is null)
        {
            return;
        }

        await TryRecord(database =>
            database.RunInTransaction(async session =>
            {
                await session.Execute([DutyRows.SetTrialOutcomeStatement(outcome.Value)]);
                await session.Commit();
                return true;
            })
        );
    }

    private async Task RecordTime(Manifest tried)
    {
        if (tried.Database != original.DatabaseKind)
        {
            say(
                "/drift does not show this trial, because the installation has another kind of database than the backup."
            );
            return;
        }

        await TryRecord(database => BackupTimestamp.LastTrialRestore.WriteTime(database, clock.GetUtcNow()));
    }

    /// <summary>The outcome holds without its record, as on another machine.</summary>
    private async Task TryRecord(Func<IDatabase, Task> write)
    {
        try
        {
            await original.UseOriginalDatabase(write);
        }
        catch (Exception error)
            when (error is StartRefusedException or StorageException or StatementFailedException or DbException)
        {
            say(
                $"/drift does not show this trial, because it could not be recorded: {error.Message.ReplaceLineEndings(" ")}"
            );
        }
    }
}
