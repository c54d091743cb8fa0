using System.Text.RegularExpressions;

namespace NetworkBackend.Silo.Backups;

/// <summary>Recognises the folders of backups among others.</summary>
internal static partial class BackupFolders
{
    /// <summary>The regular and the named backups in a folder, also unfinished and damaged ones.</summary>
    public static IReadOnlyList<DirectoryInfo> ListAll(string folder) => [.. ListSubfolders(folder).Where(IsBackup)];

    /// <summary>Empty if the folder is missing or closed to this user, as <c>lost+found</c> is.</summary>
    public static DirectoryInfo[] ListSubfolders(string folder)
    {
        try
        {
            return new DirectoryInfo(folder).GetDirectories();
        }
        catch (Exception error) when (error is DirectoryNotFoundException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    public static bool IsUnfinished(DirectoryInfo backup) => UnfinishedSuffixPattern().IsMatch(backup.Name);

    public static bool HasBrokenLog(DirectoryInfo backup) =>
        backup.Name.EndsWith(Backup.DamagedSuffix, StringComparison.Ordinal);

    private static bool IsBackup(DirectoryInfo folder) =>
        File.Exists(Path.Combine(folder.FullName, Manifest.Name))
        || File.Exists(Path.Combine(folder.FullName, BackupOrder.FileName))
        || BackupOrder.TimeFromName(folder) is not null
        || IsUnfinished(folder);

    [GeneratedRegex("[.]part-[0-9a-f]+$", RegexOptions.CultureInvariant)]
    private static partial Regex UnfinishedSuffixPattern();
}
