using NetworkBackend.Keys;
using NetworkBackend.Monitoring;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The addresses of the operators' pages and forms.</summary>
internal static class OperationPaths
{
    public const string Clock = $"{DeskLinks.Operation}/klokke";

    public const string Backups = $"{DeskLinks.Operation}/kopier";

    public const string Secrets = $"{DeskLinks.Operation}/hemmeligheter";

    public const string Watching = $"{DeskLinks.Operation}/overvaking";

    public const string ManualForWatching = "/docs/manual/operate/monitoring";

    public const string ManualForSecrets = "/docs/manual/operate/install#first-backup";

    public const string Passkey = $"{DeskLinks.Operation}/passnokkel";

    public const string PasskeyChallenge = $"{Passkey}/start";

    public const string Centres = $"{DeskLinks.Operation}/sentre";

    public const string Organisations = $"{DeskLinks.Operation}/organisasjoner";

    public const string Keys = $"{DeskLinks.Operation}/nokler";

    public const string Devices = $"{DeskLinks.Operation}/enheter";

    public static string RevokeKey(KeyId id) => $"{Keys}/{id}";

    /// <summary>The section of the manual that says how to end a trouble.</summary>
    public static string ManualFor(TroubleKind trouble)
    {
        var section = trouble switch
        {
            TroubleKind.DatabaseUnavailable => "runbook#the-database-is-down",
            TroubleKind.DiskFull or TroubleKind.DiskLow => "runbook#the-disk-is-full",
            TroubleKind.ClockDoubted => "runbook#the-clock-is-wrong",
            TroubleKind.BackupMissing or TroubleKind.FirstBackupPending => "backup#nightly-backups",
            TroubleKind.BackupOld => "runbook#the-last-backup-is-old",
            TroubleKind.BackupCopyOld or TroubleKind.BackupCopyMissing => "backup#copies-on-another-machine",
            TroubleKind.TrialRestoreFailed => "runbook#a-trial-restore-has-failed",
            TroubleKind.DataKeptTooLong => "runbook#data-is-kept-too-long",
            TroubleKind.MachineWentBack => "runbook#the-machine-has-gone-back",
            TroubleKind.CopySecretUnconfirmed => "backup#encryption",
            TroubleKind.BackupsLackRoom => "runbook#backups-lack-room",
            TroubleKind.ErasureOverdue => "runbook#an-erasure-is-overdue",
            TroubleKind.MailFailing => "runbook#e-mail-is-not-sent",
            TroubleKind.SiloLost => "cluster#a-silo-is-lost",
            TroubleKind.HearingsUnread => "runbook#hearings-cannot-be-read",
            TroubleKind.ProxyMisconfigured => "runbook#links-have-the-wrong-address",
            _ => "runbook",
        };
        return $"/docs/manual/operate/{section}";
    }
}
