using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>Keeps backups from filling their disk, which the database often shares.</summary>
/// <param name="copy">The database.</param>
/// <param name="measure">Measures the disk with a folder. If it cannot, nothing is deleted or refused.</param>
/// <param name="say">Called with each line of output.</param>
internal sealed class BackupDiskSpace(IDatabaseCopy copy, Func<string, DiskSpace?> measure, Action<string> say)
{
    private const long MaxReservedBytes = 500_000_000;

    /// <summary>Deletes backups if that makes room for the next, but never the newest whole one.</summary>
    /// <param name="retention">The regular backups in one folder.</param>
    /// <exception cref="StartRefusedException">The next backup cannot fit. None was deleted.</exception>
    public async Task DeleteToFitNext(BackupRetention retention, CancellationToken cancellation)
    {
        var backups = retention.NewestFirst;
        if (backups.Count == 0 || measure(backups[0].FullName) is not { } disk)
        {
            return;
        }

        var estimate = await copy.EstimateBytes(cancellation);
        var lacking = estimate - disk.FreeBytes;
        if (lacking + ReservedBytes(disk) <= 0)
        {
            return;
        }

        var spared = await Manifest.FindFirstIntact(backups, say, cancellation) ?? backups[0];
        var deletable = retention.InDeletionOrder().Where(it => it != spared).ToList();
        if (TryDeleteToFree(deletable, lacking + ReservedBytes(disk)) || TryDeleteToFree(deletable, lacking))
        {
            return;
        }

        await RunIgnoringReportedFailure(() => StoreShortfall(lacking + ReservedBytes(disk)));

        // The estimate is an upper limit, so an attempt is worth it while a backup like the last one would fit.
        if (disk.FreeBytes < SizeInBytes(spared))
        {
            throw new StartRefusedException(
                $"The disk with '{spared.Parent!.FullName}' lacks {ToMegabytes(lacking)} MB for a backup. "
                    + "Deleting older backups would not be enough, so all were kept: make room, or use a larger disk."
            );
        }
    }

    /// <summary>Warns unless the coming backups fit, with one to spare, so that the warning comes in time.</summary>
    /// <param name="newest">The backup that was just made. It is valid even if this fails.</param>
    /// <param name="toCome">The number of backups that will be added before the first is deleted for its age.</param>
    public Task ForecastAndStoreShortfall(DirectoryInfo newest, int toCome, CancellationToken cancellation) =>
        RunIgnoringReportedFailure(async () =>
            await StoreShortfall(await EstimateShortfall(newest, toCome, cancellation))
        );

    /// <summary>The same after a backup that is no regular one. A warning about the regular ones stays.</summary>
    public Task StoreShortfallAfterSingleBackup(DirectoryInfo backup, CancellationToken cancellation) =>
        RunIgnoringReportedFailure(async () =>
        {
            var shortfall = await EstimateShortfall(backup, toCome: 1, cancellation);
            await copy.UseOriginalDatabase(database => BackupShortfall.WriteAfterSingleBackup(database, shortfall));
        });

    private async Task<long> EstimateShortfall(DirectoryInfo newest, int toCome, CancellationToken cancellation)
    {
        long shortfall = 0;
        if (measure(newest.FullName) is { } disk)
        {
            var estimate = await copy.EstimateBytes(cancellation);
            var needed = (toCome * SizeInBytes(newest)) + estimate + ReservedBytes(disk);
            shortfall = Math.Max(0, needed - disk.FreeBytes);
        }

        if (shortfall > 0)
        {
            say($"The disk lacks {ToMegabytes(shortfall)} MB for the coming backups: make room, or keep fewer.");
        }

        return shortfall;
    }

    /// <summary>What should stay free for the server's own writes.</summary>
    private static long ReservedBytes(DiskSpace disk) => Math.Min(disk.TotalBytes / 20, MaxReservedBytes);

    private static long SizeInBytes(DirectoryInfo backup) => backup.EnumerateFiles().Sum(it => it.Length);

    private static long ToMegabytes(long bytes) => (long)Math.Ceiling(bytes / 1e6);

    /// <summary>Deletes as few backups as free these bytes, and none if all of them together do not.</summary>
    private bool TryDeleteToFree(List<DirectoryInfo> deletable, long bytes)
    {
        if (deletable.Sum(SizeInBytes) < bytes)
        {
            return false;
        }

        foreach (var backup in deletable)
        {
            if (bytes <= 0)
            {
                break;
            }

            bytes -= SizeInBytes(backup);
            backup.Delete(recursive: true);
            say($"Deleted the backup {backup.FullName} early, to make room for the new one.");
        }

        return true;
    }

    private Task StoreShortfall(long shortfall) =>
        copy.UseOriginalDatabase(database => BackupShortfall.WriteAfterRegularBackup(database, shortfall));

    private async Task RunIgnoringReportedFailure(Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (Exception error)
            when (error
                    is StorageException
                        or DbException
                        or IOException
                        or UnauthorizedAccessException
                        or StartRefusedException
            )
        {
            say($"The room for backups could not be reported to /drift: {error.Message.ReplaceLineEndings(" ")}");
        }
    }
}
