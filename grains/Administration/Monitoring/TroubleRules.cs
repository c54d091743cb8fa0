namespace NetworkBackend.Monitoring;

/// <summary>
/// Decides what counts as trouble, for the operator's page, the API, the health check and the metrics.
/// </summary>
internal static class TroubleRules
{
    private static readonly TimeSpan timeForFirstBackup = TimeSpan.FromDays(2);

    /// <summary>A nightly copy may fail once.</summary>
    private static readonly TimeSpan maxTimeWithoutCopy = TimeSpan.FromDays(2);

    public static ImmutableArray<TroubleKind> FindTroubles(InstallationStatus status, DateTimeOffset now)
    {
        var database = status.Database;
        var hasNoBackup = database?.Backups == BackupState.Missing;
        var age = now - (database?.FirstEvent ?? now);

        // A first event from a wrong clock must not keep the installation new until that time has come.
        var isNew = age.Duration() <= timeForFirstBackup;
        var copyAge = now - database?.LastBackupCopy;
        (TroubleKind Kind, bool Applies)[] rules =
        [
            (TroubleKind.DatabaseUnavailable, database is null),
            (TroubleKind.DiskFull, status.Disk.State == DiskState.Full),
            (TroubleKind.DiskLow, status.Disk.State == DiskState.Low),
            (TroubleKind.ClockDoubted, status.Clock is { IsDoubted: true }),
            (TroubleKind.MachineWentBack, database?.Duties?.GoneBack is not null),
            (TroubleKind.CopySecretUnconfirmed, database?.Duties?.UnconfirmedSecret is not null),
            (TroubleKind.BackupMissing, hasNoBackup && !isNew),
            (TroubleKind.BackupOld, database?.Backups == BackupState.Old),
            (TroubleKind.BackupCopyOld, copyAge?.Duration() > maxTimeWithoutCopy),
            (TroubleKind.BackupsLackRoom, database?.BackupShortfall > 0),
            (TroubleKind.ErasureOverdue, database?.Erasures is { IsOverdue: true }),
            (TroubleKind.MailFailing, status.Mail == MailState.Failing),
            (TroubleKind.FirstBackupPending, hasNoBackup && isNew),
            (TroubleKind.SiloLost, status.Silos.Any(it => it.State is SiloState.Dead or SiloState.Unresponsive)),
            (TroubleKind.HearingsUnread, !status.HearingFailures.IsEmpty),
        ];
        return [.. rules.Where(it => it.Applies).Select(it => it.Kind), .. DutyRules.FindTroubles(status, now)];
    }

    /// <summary>Since when there has been an urgent trouble without a break; null if there is none.</summary>
    /// <param name="recorded">The previous result.</param>
    public static DateTimeOffset? FindUrgentSince(
        InstallationStatus status,
        DateTimeOffset? recorded,
        DateTimeOffset now
    )
    {
        if (status.Database?.Duties is { IsExempt: true })
        {
            return null;
        }

        if (status.Troubles.Any(it => it.IsUrgent()))
        {
            // A time in the future comes from a wrong clock.
            return recorded < now ? recorded : now;
        }

        // After a restart, failing mail is unknown at first, and that is no break.
        return status.Mail == MailState.Unknown ? recorded : null;
    }
}
