using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The commands for systemd, as the manual has them.</summary>
internal static class SystemdManual
{
    /// <summary>The numbered steps, without unpacking the archive, which <see cref="InstallingAPackage"/> does.</summary>
    public static string Installation => Commands("install.md", "## systemd");

    /// <summary>The same steps, with those for PostgreSQL in place of the loop that selects SQLite.</summary>
    public static string InstallationOnPostgres =>
        string.Join(
            '\n',
            Installation.Split("\nfor unit ")[0],
            Commands("postgresql.md", "## Install"),
            Commands("postgresql.md", "### On the same machine"),
            Installation.Split("\ndone\n")[1]
        );

    public static string FirstSignIn => Commands("install.md", "## First sign-in");

    public static string FirstBackup => Commands("install.md", "## First backup");

    public static string Restore => FirstBlock("backup.md", "## Restore");

    public static string RestoreOnPostgres => $"{FirstBlock("postgresql.md", "## Restore")}\n{Restore}";

    /// <summary>The first indented block below a heading of a page in docs/operate.</summary>
    public static string FirstBlock(string page, string heading) =>
        string.Join(
            '\n',
            LinesAfter(page, heading)
                .SkipWhile(it => !it.StartsWith("    ", StringComparison.Ordinal))
                .TakeWhile(it => it.Length > 0)
        );

    private static string Commands(string page, string heading) =>
        string.Join(
            '\n',
            LinesAfter(page, heading)
                .TakeWhile(it => !it.StartsWith('#'))
                .Where(it => it.StartsWith("    ", StringComparison.Ordinal))
                .Select(it => it.Trim())
                .Where(it => !it.StartsWith("tar ", StringComparison.Ordinal))
        );

    private static IEnumerable<string> LinesAfter(string page, string heading) =>
        File.ReadAllLines(Path.Combine(Repository.Root, "docs", "operate", page))
            .SkipWhile(it => it != heading)
            .Skip(1);
}
