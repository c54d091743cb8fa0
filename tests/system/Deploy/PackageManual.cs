using static NetworkBackend.Tests.Deploy.SystemdManual;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The commands for the Debian package, as the manual has them.</summary>
internal static class PackageManual
{
    public static string Installation => FirstBlock("install.md", "## Install the package");

    public static string SignInLink => FirstBlock("install.md", "## First sign-in");

    public static string UntilFirstSignIn =>
        string.Join('\n', Installation, FirstBlock("install.md", "## TLS"), SignInLink);

    public static string FirstBackup => $"{BackUpNow}\n{TryRestore}";

    public static string SetUpSshKey => FirstBlock("backup.md", "## Copies on another machine");

    public static string SetUpCopy => SecondBlock("backup.md", "## Copies on another machine");

    public static string Rehearsal => FirstBlock("backup.md", "### Look into a backup");

    public static string MergeErasures => FirstBlock("runbook.md", "### Erased people may be back");

    public static string RestoreNewerBackup => FirstBlock("runbook.md", "## The machine has gone back");

    public static string KeepPresentData => SecondBlock("runbook.md", "## The machine has gone back");

    public static string RestoreOnNewMachine => FirstBlock("backup.md", "### Restore the copy");

    public static string FetchCopy => FirstBlock("backup.md", "### Fetch the copy");

    public static string TryRestore => FirstBlock("backup.md", "## Try a restore");

    public static string SetUpScratchDatabase => FirstBlock("postgresql.md", "## Backups");

    public static string Restore => FirstBlock("backup.md", "## Restore");

    public static string BackUpNow => FirstBlock("backup.md", "## Nightly backups");

    public static string LeaveOldMachine => FirstBlock("backup.md", "### Restore on another machine");

    public static string Upgrade => FirstBlock("upgrade.md", "## Full stop");

    public static string Rollback => FirstBlock("upgrade.md", "## Rollback");
}
