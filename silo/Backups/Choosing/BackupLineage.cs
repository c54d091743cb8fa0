namespace NetworkBackend.Silo.Backups.Choosing;

/// <summary>Decides how the backups in a folder relate to each other, and to the present installation.</summary>
/// <param name="backups">The newest first.</param>
/// <param name="present">The history in the data folder.</param>
/// <param name="centres">The number of its centres; null if its database is missing, new or damaged.</param>
internal sealed class BackupLineage(IReadOnlyList<BackupCandidate> backups, LogHistory present, long? centres)
{
    /// <summary>False for a server that may be waiting for another machine's data.</summary>
    private bool IsInUse => centres is null ? present.LastRestore is not null : centres > 0;

    /// <summary>Before a move, the new server may back up its nearly empty database. That backup stays.</summary>
    public bool IsOfNewMachine(BackupCandidate backup)
    {
        if (centres == 0 && IsOwn(backup) && backups.Any(IsForeign))
        {
            return true;
        }

        if (backup.History.LastRestore is not null)
        {
            return false;
        }

        var largerOthers = OlderWithMoreEvents(backup).Where(it => !it.SharesInstallationWith(backup));
        return IsInUse ? !IsOwn(backup) && largerOthers.Any(it => !IsForeign(it)) : largerOthers.Any();
    }

    /// <summary>True for another installation's backup among those of a server in use.</summary>
    public bool IsStray(BackupCandidate backup) => IsInUse && IsForeign(backup) && backups.Any(IsOwn);

    /// <summary>Why the operator may not mean the newest usable backup; null if there is no doubt.</summary>
    public string? DescribeAmbiguity(BackupCandidate newest)
    {
        var larger = OlderWithMoreEvents(newest).ToList();
        var mayBeMove = IsInUse && !IsForeign(newest) && larger.Any(IsForeign);
        if (mayBeMove || IsStray(newest))
        {
            return "Some of these backups belong to another installation, and this server already has a centre. "
                + "If you have overwritten journal.key and keys.secret, put this server's own back before it restarts.";
        }

        var restore = FindLastRestore(newest);
        if (restore is not null && !newest.WasMadeAfter(restore) && !IsSourceOf(restore, newest))
        {
            return "An earlier restore or a new journal key has left the newest backup behind: "
                + FormattableString.Invariant($"at {restore.Time:u}, the server continued from another state.");
        }

        if (restore is not null && backups.Any(it => HasContinuedElsewhere(it, restore, newest)))
        {
            return FormattableString.Invariant($"Another server kept running after the restore at {restore.Time:u}, ")
                + "and its backup has events that the newest one lacks.";
        }

        // Between two restores, an event log only grows.
        if (larger.Any(it => it.SharesInstallationWith(newest) && it.History.LastRestore == newest.History.LastRestore))
        {
            return "A backup that seems older has more events than the newest one, so a clock may have been wrong.";
        }

        return null;
    }

    /// <summary>True for a backup of an old server that took writes after a move was rehearsed.</summary>
    private static bool HasContinuedElsewhere(BackupCandidate backup, PastRestore restore, BackupCandidate newest)
    {
        if (!backup.SharesInstallationWith(newest) || backup.WasMadeAfter(restore))
        {
            return false;
        }

        // With a fast clock, a backup that the restore abandoned also seems later, but its anchors were kept.
        var seemsLater = backup.Manifest.Began > restore.Time && backup.Position > restore.Position;
        return seemsLater && !backup.IsAnchoredIn(newest);
    }

    private bool IsOwn(BackupCandidate backup) =>
        backup.History.FirstAnchor is { } first && first == present.FirstAnchor;

    private bool IsForeign(BackupCandidate backup) =>
        backup.History.FirstAnchor is { } first && first != present.FirstAnchor;

    private IEnumerable<BackupCandidate> OlderWithMoreEvents(BackupCandidate backup) =>
        backups.SkipWhile(it => it.Path != backup.Path).Where(it => it.Position > backup.Position);

    /// <summary>On a new machine, only the backups know of earlier restores.</summary>
    private PastRestore? FindLastRestore(BackupCandidate backup)
    {
        if (IsInUse || IsOwn(backup))
        {
            return present.LastRestore;
        }

        var histories = backups.Where(backup.SharesInstallationWith).Select(it => it.History);
        return histories.MaxBy(it => it.Restores.Count)?.LastRestore;
    }

    /// <summary>True if the backup has the state that was restored, so that restoring it repeats that choice.</summary>
    private bool IsSourceOf(PastRestore restore, BackupCandidate backup)
    {
        // After a restore, other events take the same positions.
        var hasNewEvents = backup.History.LastRestore?.Position != backup.Position;
        var hasRival = backups.Any(it =>
            it.Position == backup.Position
            && it.History.LastRestore != backup.History.LastRestore
            && !it.WasMadeAfter(restore)
        );
        return backup.Position == restore.Position && !(hasNewEvents && hasRival);
    }
}
