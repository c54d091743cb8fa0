using NetworkBackend.Silo.Backups.Choosing;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>Restores a backup into an empty database and data folder.</summary>
internal sealed class Restoration(StorageOptions options, IDatabaseCopy copy, Secrets secrets)
{
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="StartRefusedException">The backup is incomplete, or the target is not empty.</exception>
    public async Task Run(RestoreRequest request, Action<string> say, CancellationToken cancellation)
    {
        var backup = request.Backup;
        var isPlannedMove = request.Purpose == RestorePurpose.PlannedMove;
        BackupChooser chooser = new(options.DataFolder, copy, ProcessClock.Current, say);
        var chosen = await chooser.ChooseForRestore(backup, cancellation);
        if (chosen is not null && chosen != backup)
        {
            // If the last backup was not copied, the newest one here would lose a day, and nobody would be told.
            if (isPlannedMove)
            {
                throw new StartRefusedException(
                    "--planned-move needs the path of the old server's last backup, not a folder of backups."
                );
            }

            say($"Restoring the backup {chosen}");
            backup = chosen;
        }

        var manifest = Manifest.Read(backup);
        if (manifest.Database != copy.DatabaseKind)
        {
            throw new StartRefusedException(
                manifest.Database == "sqlite"
                    ? "This is a backup of an SQLite file: leave out --database."
                    : "This is a backup of a PostgreSQL database: give the target database with --database or NETWORK_DATABASE."
            );
        }

        await manifest.VerifyFiles(backup, cancellation);
        if (options.PostgresConnectionString is null)
        {
            await SqliteLeftover.DeleteIfWithoutEvents(options, cancellation);
        }

        RestoreTarget target = new(options.DataFolder, backup, secrets, request.IsKeyLost)
        {
            IsPlannedMove = isPlannedMove,
            IsRehearsal = DecideIfRehearsal(request, backup),
        };
        if (isPlannedMove && FindEvidenceOfLaterWrites(backup) is { } evidence)
        {
            throw new StartRefusedException(
                $"'{evidence}' shows that the old server was used after this backup: name its last backup, or leave out --planned-move."
            );
        }

        var hasErasures = target.HasErasureLog;
        PrivateFolder.Create(options.DataFolder);
        await copy.Restore(backup, manifest, target, say, cancellation);
        say(
            FormattableString.Invariant(
                $"Restored the state of {manifest.Began:O}: {manifest.Journal.Events} events, up to position {manifest.Journal.Position}."
            )
        );
        say("The next start begins a new epoch automatically, and clients that follow changes have to resync.");
        say(
            hasErasures
                ? $"It also erases again what {DataFiles.Erased} in '{options.DataFolder}' lists, and repeats its revocations, withdrawals and cancellations."
                : $"People and texts that were erased after the backup are back. If you have the newest {DataFiles.Erased}, put it into '{options.DataFolder}' before you start the server, and they are erased again."
        );
        if (target.IsRehearsal)
        {
            say("This is a rehearsal: at every start, the server sends no e-mail and calls no other server.");
        }

        if (!target.HasKeysSecret)
        {
            say(
                $"Before you start the server, put keys.secret into '{options.DataFolder}': API keys are derived from it, and the backup does not contain it."
            );
        }
    }

    /// <exception cref="StartRefusedException">It is unclear, or a rehearsal's data would become real.</exception>
    private bool DecideIfRehearsal(RestoreRequest request, string backup)
    {
        if (request.Purpose == RestorePurpose.Rehearsal)
        {
            return true;
        }

        if (Rehearsal.IsMarked(backup))
        {
            throw new StartRefusedException(
                $"'{backup}' is the backup of a rehearsal: name one of the real server's, or add --rehearsal."
            );
        }

        // A server's anchors stay in its folder when its database is replaced.
        var isEmpty = LogHistory.Read(options.DataFolder).FirstAnchor is null;
        if (request.Purpose == RestorePurpose.Unstated && (isEmpty || Rehearsal.IsMarked(options.DataFolder)))
        {
            throw new StartRefusedException(
                $"""
                This installation is empty or a rehearsal, so say what it becomes. Nothing was changed. Use one of these:
                  --restore-from {request.Backup} --real-server   sends e-mail and webhooks, so the old server must stay off
                  --restore-from {request.Backup} --rehearsal     stays offline
                """
            );
        }

        return false;
    }

    /// <summary>The path of a longer erasure log, or of a newer backup beside this one; null if there is none.</summary>
    private string? FindEvidenceOfLaterWrites(string backup)
    {
        if (ErasureLogLength(options.DataFolder) > ErasureLogLength(backup))
        {
            return Path.Combine(options.DataFolder, DataFiles.Erased);
        }

        DirectoryInfo folder = new(backup);
        if (folder.Parent is null || BackupCandidate.TryRead(folder) is not { } named)
        {
            return null;
        }

        var neighbours = BackupFolders
            .ListAll(folder.Parent.FullName)
            .Select(BackupCandidate.TryRead)
            .OfType<BackupCandidate>();
        var newer = neighbours.Where(it => it.Manifest.Began > named.Manifest.Began && it.Position > named.Position);
        return newer.FirstOrDefault(named.SharesInstallationWith)?.Path;
    }

    private static long ErasureLogLength(string folder)
    {
        FileInfo log = new(Path.Combine(folder, DataFiles.Erased));
        return log.Exists ? log.Length : 0;
    }
}
