using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>Keeps backups from filling their disk, which the database often shares.</summary>
/// <param name="copy">The database.</param>
/// <param name="measure">Measures the disk with a folder. If it cannot, nothing is deleted or refused.</param>
/// <param name="say">Called with each line of output.</param>
internal sealed class BackupRoom(IDatabaseCopy copy, Func<string, DiskSpace?> measure, Action<string> say)
{
    private const long LargestReserve = 500_000_000;

    /// <summary>Deletes the oldest backups if that makes room for the next, but never the newest whole one.</summary>
    /// <param name="backups">The regular backups in one folder, the newest first.</param>
    /// <exception cref="StartRefusedException">The next backup cannot fit. None was deleted.</exception>
    public async Task Make(IReadOnlyList<DirectoryInfo> backups, CancellationToken cancellation)
    {
        if (backups.Count == 0 || measure(backups[0].FullName) is not { } disk)
        {
            return;
        }

        var estimate = await copy.EstimateSize(cancellation);
        var lacking = estimate - disk.Free;
        if (lacking + Reserve(disk) <= 0)
        {
            return;
        }

        var spared = await Manifest.FirstWhole(backups, say, cancellation) ?? backups[0];
        var deletable = backups.Where(it => it != spared).Reverse().ToList();
        if (TryFree(deletable, lacking + Reserve(disk)) || TryFree(deletable, lacking))
        {
            return;
        }

        await Try(() => Store(lacking + Reserve(disk)));

        // The estimate is an upper limit, so an attempt is worth it while a backup like the last one would fit.
        if (disk.Free < SizeOf(spared))
        {
            throw new StartRefusedException(
                $"The disk with '{spared.Parent!.FullName}' lacks {Megabytes(lacking)} MB for a backup. "
                    + "Deleting older backups would not be enough, so all were kept: make room, or use a larger disk."
            );
        }
    }

    /// <summary>Warns unless the coming backups fit, with one to spare, so that the warning comes in time.</summary>
    /// <param name="newest">The backup that was just made. It is valid even if this fails.</param>
    /// <param name="toCome">The number of backups that will be added before the first is deleted for its age.</param>
    public Task Forecast(DirectoryInfo newest, int toCome, CancellationToken cancellation) =>
        Try(async () => await Store(await Shortfall(newest, toCome, cancellation)));

    /// <summary>The same after a backup that is no regular one. A warning about the regular ones stays.</summary>
    public Task ForecastSingle(DirectoryInfo backup, CancellationToken cancellation) =>
        Try(async () =>
        {
            var shortfall = await Shortfall(backup, toCome: 1, cancellation);
            await copy.Note(database => BackupShortfall.WriteSingle(database, shortfall));
        });

    private async Task<long> Shortfall(DirectoryInfo newest, int toCome, CancellationToken cancellation)
    {
        long shortfall = 0;
        if (measure(newest.FullName) is { } disk)
        {
            var estimate = await copy.EstimateSize(cancellation);
            var needed = (toCome * SizeOf(newest)) + estimate + Reserve(disk);
            shortfall = Math.Max(0, needed - disk.Free);
        }

        if (shortfall > 0)
        {
            say($"The disk lacks {Megabytes(shortfall)} MB for the coming backups: make room, or keep fewer.");
        }

        return shortfall;
    }

    /// <summary>What should stay free for the server's own writes.</summary>
    private static long Reserve(DiskSpace disk) => Math.Min(disk.Size / 20, LargestReserve);

    private static long SizeOf(DirectoryInfo backup) => backup.EnumerateFiles().Sum(it => it.Length);

    private static long Megabytes(long bytes) => (long)Math.Ceiling(bytes / 1e6);

    /// <summary>Deletes as few backups as free these bytes, and none if all of them together do not.</summary>
    private bool TryFree(List<DirectoryInfo> oldestFirst, long bytes)
    {
        if (oldestFirst.Sum(SizeOf) < bytes)
        {
            return false;
        }

        foreach (var backup in oldestFirst)
        {
            if (bytes <= 0)
            {
                break;
            }

            bytes -= SizeOf(backup);
            backup.Delete(recursive: true);
            say($"Deleted the backup {backup.FullName} early, to make room for the new one.");
        }

        return true;
    }

    private Task Store(long shortfall) => copy.Note(database => BackupShortfall.Write(database, shortfall));

    private async Task Try(Func<Task> step)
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
