using System.Data.Common;
using System.Security.Cryptography;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Silo.Backups;

/// <summary>Makes a backup while servers run. The folder gets its name only when it is complete.</summary>
internal sealed class Backup(StorageOptions options, IDatabaseCopy copy, Secrets secrets, TimeProvider clock)
{
    /// <summary>Ends the name of a copy whose event log is not intact.</summary>
    public const string DamagedSuffix = ".damaged";

    /// <exception cref="StartRefusedException">The backup failed, and its incomplete folder was deleted.</exception>
    public async Task Create(
        string folder,
        bool withSecrets,
        Action<string> say,
        CancellationToken cancellation,
        DateTimeOffset? logicalTime = null
    )
    {
        var whole = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        if (Path.Exists(whole))
        {
            throw new StartRefusedException(
                $"'{whole}' already exists, and a backup overwrites nothing: choose another name."
            );
        }

        var began = clock.GetUtcNow();
        if (logicalTime is null && BackupFolders.ListAll(Path.GetDirectoryName(whole)!) is { Count: > 0 } neighbours)
        {
            logicalTime = BackupOrder.NextLogicalTime(neighbours, began);
        }

        var part = PrivateFolder.Create($"{whole}.part-{RandomNumberGenerator.GetHexString(8, lowercase: true)}");
        try
        {
            var journal = await WriteContents(part, began, withSecrets, say, cancellation);
            FinaliseFolder(part, whole, logicalTime);
            say(
                FormattableString.Invariant(
                    $"Backup of {journal.Events} events, up to position {journal.Position}: {whole}"
                )
            );
            say(
                withSecrets
                    ? "It contains journal.key and keys.secret. Anybody who has them can forge the event log: store the backup where nobody else can read it."
                    : "It does not contain journal.key and keys.secret, and cannot be restored without them: store a copy of both in another place."
            );
        }
        catch (StartRefusedException error)
            when (error.InnerException is InvalidDataException && !Path.Exists(whole + DamagedSuffix))
        {
            // It has all that was written since the last whole backup.
            FinaliseFolder(part, whole + DamagedSuffix, logicalTime);
            throw new StartRefusedException(
                $"The event log in the copy is not intact, so it is no backup. It is kept as '{whole}{DamagedSuffix}': run --verify.",
                error
            );
        }
        catch
        {
            if (Directory.Exists(part))
            {
                Directory.Delete(part, recursive: true);
            }

            throw;
        }

        await RecordBackupTime(began, say);
    }

    /// <summary>Gives the folder its name and, among other backups, its <see cref="BackupOrder"/>.</summary>
    private void FinaliseFolder(string part, string name, DateTimeOffset? logicalTime)
    {
        if (Rehearsal.IsMarked(options.DataFolder))
        {
            Rehearsal.MarkFolder(part);
        }

        if (logicalTime is { } time)
        {
            BackupOrder.WriteLogicalTime(part, time);
        }

        DurableFiles.Move(part, name);
    }

    /// <summary>Records the time of the backup for the metric. The backup is valid without it.</summary>
    private async Task RecordBackupTime(DateTimeOffset began, Action<string> say)
    {
        try
        {
            await copy.UseOriginalDatabase(database => BackupTimestamp.LastBackup.WriteTime(database, began));
        }
        catch (Exception error)
            when (error is StorageException or DbException or IOException or UnauthorizedAccessException)
        {
            say(
                $"The time of this backup could not be stored in the database, so the metric network.backup.age does not include it: {error.Message.ReplaceLineEndings(" ")}"
            );
        }
    }

    private async Task<JournalState> WriteContents(
        string part,
        DateTimeOffset began,
        bool withSecrets,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        var journal = await copy.TakeSnapshot(part, cancellation);
        FailurePoint.TriggerIfSelected("backup-copied");

        // After the database: older anchors would not cover all of its events.
        AnchorFile anchors = new(Path.Combine(options.DataFolder, DataFiles.Anchors));
        anchors.CopyTo(Path.Combine(part, DataFiles.Anchors));
        if (anchors.Length() == 0)
        {
            say(
                $"There is no {DataFiles.Anchors} in '{options.DataFolder}', so the backup has no anchors, and a truncated event log cannot be detected. Check that --data is the data folder of a server that has run for a minute."
            );
        }

        new ErasureFile(Path.Combine(options.DataFolder, DataFiles.Erased)).CopyTo(
            Path.Combine(part, DataFiles.Erased)
        );
        await copy.VerifyCopy(part, say, cancellation);
        if (withSecrets)
        {
            PrivateFile.Write(Path.Combine(part, DataFiles.JournalKey), secrets.DemandJournalKey());
            PrivateFile.Write(Path.Combine(part, DataFiles.KeysSecret), secrets.DemandKeysSecret());
        }

        await Manifest.WriteForFolder(part, began, copy.DatabaseKind, journal, cancellation);
        return journal;
    }
}
