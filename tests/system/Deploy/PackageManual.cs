using static NetworkBackend.Tests.Deploy.SystemdManual;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The commands for the Debian package, as the manual has them.</summary>
internal static class PackageManual
{
    public static string Build => FirstBlock("install.md", "## Packages");

    public static string Installation => FirstBlock("install.md", "## Install the package");

    public static string SignInLink => FirstBlock("install.md", "## First sign-in");

    public static string UntilFirstSignIn =>
        string.Join('\n', Installation, FirstBlock("install.md", "## TLS"), SignInLink);

    public static string FirstBackup => FirstBlock("install.md", "## First backup");

    /// <summary>The drop-in for the nightly job that copies the backups to another machine.</summary>
    public static string NightlyCopy => FirstBlock("backup.md", "## Copies on another machine");

    public static string Restore => FirstBlock("backup.md", "## Restore");

    public static string BackUpNow => FirstBlock("backup.md", "## Nightly backups").Split('\n')[0];

    public static string LeaveOldMachine => FirstBlock("backup.md", "### Restore on another machine");

    public static string Upgrade => FirstBlock("upgrade.md", "## Full stop");

    public static string Rollback => FirstBlock("upgrade.md", "## Rollback");
}
