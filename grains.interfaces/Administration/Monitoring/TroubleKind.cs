namespace NetworkBackend.Monitoring;

/// <summary>Something that needs the operator's attention.</summary>
public enum TroubleKind
{
    /// <summary>The database cannot be reached.</summary>
    DatabaseUnavailable,

    /// <summary>There is no room to write.</summary>
    DiskFull,

    /// <summary>The disk is almost full.</summary>
    DiskLow,

    /// <summary>The clock has jumped ahead.</summary>
    ClockDoubted,

    /// <summary>There is no backup, although the installation is more than two days old.</summary>
    BackupMissing,

    /// <summary>The last backup is more than two days old.</summary>
    BackupOld,

    /// <summary>The disk lacks room for the coming backups.</summary>
    BackupsLackRoom,

    /// <summary>Erased data has stayed in PostgreSQL's files for more than a night.</summary>
    ErasureOverdue,

    /// <summary>The mail server accepts nothing.</summary>
    MailFailing,

    /// <summary>There is no backup yet, in the installation's first two days.</summary>
    FirstBackupPending,

    /// <summary>A silo is dead or does not respond.</summary>
    SiloLost,

    /// <summary>A list or page of hearings cannot be read.</summary>
    HearingsUnread,

    /// <summary>The reverse proxy causes wrong links. Only the gateway behind it knows this.</summary>
    ProxyMisconfigured,

    /// <summary>The last recorded copy of the backups to another machine is more than two days old.</summary>
    BackupCopyOld,

    /// <summary>No copy of the backups to another machine is recorded, a week after the first centre was added.</summary>
    BackupCopyMissing,

    /// <summary>The newest backup could not be restored in the last trial.</summary>
    TrialRestoreFailed,

    /// <summary>A backup, set-aside data or a replaced database is more than 30 days old.</summary>
    DataKeptTooLong,

    /// <summary>The copy on another machine has changes, erasures or newer backups that this machine lacks.</summary>
    MachineWentBack,

    /// <summary>The operator has not shown that she has saved the secret that encrypts the copy.</summary>
    CopySecretUnconfirmed,
}

/// <summary>Ranks troubles.</summary>
public static class TroubleKinds
{
    /// <summary>
    /// False for troubles that can wait for the operator's next visit. Urgent ones fail the overall health check.
    /// </summary>
    public static bool IsUrgent(this TroubleKind trouble) =>
        trouble switch
        {
            TroubleKind.FirstBackupPending or TroubleKind.SiloLost => false,
            TroubleKind.HearingsUnread or TroubleKind.ProxyMisconfigured => false,
            _ => true,
        };
}
