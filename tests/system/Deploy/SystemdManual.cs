using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The commands for systemd, as the manual has them.</summary>
internal static class SystemdManual
{
    /// <summary>The numbered steps, without unpacking the archive, which <see cref="InstallingAPackage"/> does.</summary>
    public static string Installation => string.Join('\n', LinesAfter("install.md", "## systemd").TakeWhile(it => !it.StartsWith('#'))
        .Where(it => it.StartsWith("       ", StringComparison.Ordinal)).Select(it => it.Trim()).Where(it => !it.StartsWith("tar ", StringComparison.Ordinal)));

    public static string Restore => string.Join('\n', LinesAfter("backup.md", "### Restore")
        .SkipWhile(it => !it.StartsWith("    ", StringComparison.Ordinal)).TakeWhile(it => it.Length > 0));

    private static IEnumerable<string> LinesAfter(string page, string heading) =>
        File.ReadAllLines(Path.Combine(Repository.Root, "docs", "operate", page)).SkipWhile(it => it != heading).Skip(1);
}
