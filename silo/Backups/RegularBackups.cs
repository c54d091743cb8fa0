using System.Text.RegularExpressions;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// A folder with a backup for each night, of which only the newest stay. What was erased is gone when the last backup
/// from before the erasure is deleted.
/// </summary>
internal sealed partial class RegularBackups(Backup backup, BackupDiskSpace diskSpace, TimeProvider clock)
{
    /// <summary>
    /// Adds a backup, and deletes others by <see cref="BackupRetention"/>: when it is complete, or before if it needs
    /// their room. Named backups and other files stay as they are.
    /// </summary>
    /// <param name="folder">The folder of all backups. It is created if missing.</param>
    /// <param name="kept">The number of backups to keep, with the new one.</param>
    /// <param name="withSecrets">True to include the secrets.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="StartRefusedException">The backup failed, or another one is being made there.</exception>
    public async Task Add(string folder, int kept, bool withSecrets, Action<string> say, CancellationToken cancellation)
    {
        PrivateFolder.Create(folder);
        using var alone = LockFolder(folder);
        foreach (var interrupted in FoldersMatching(folder, InterruptedNamePattern()))
        {
            interrupted.Delete(recursive: true);
        }

        var now = clock.GetUtcNow();
        var path = Path.Combine(folder, BackupOrder.FormatTimeAsName(now));
        var logicalTime = BackupOrder.NextLogicalTime(BackupFolders.ListAll(folder), now);
        await diskSpace.DeleteToFitNext(RetentionIn(folder, now), cancellation);
        try
        {
            await backup.Create(path, withSecrets, say, cancellation, logicalTime);
        }
        finally
        {
            // A damaged copy is worth keeping only until there is a newer one of any kind.
            var all = BackupOrder.NewestFirst(CompleteAndDamagedBackups(folder), now);
            foreach (var old in all.Skip(1).Where(it => DamagedNamePattern().IsMatch(it.Name)))
            {
                old.Delete(recursive: true);
            }
        }

        foreach (var old in RetentionIn(folder, now).BackupsToDelete(kept))
        {
            old.Delete(recursive: true);
            say($"Deleted the old backup {old.FullName}");
        }

        var toCome = Math.Max(1, kept + 1 - FoldersMatching(folder, CompleteNamePattern()).Length);
        await diskSpace.ForecastAndStoreShortfall(new DirectoryInfo(path), toCome, cancellation);
    }

    private static BackupRetention RetentionIn(string folder, DateTimeOffset now) =>
        new(BackupOrder.NewestFirst(FoldersMatching(folder, CompleteNamePattern()), now), now);

    private static DirectoryInfo[] CompleteAndDamagedBackups(string folder) =>
        [.. FoldersMatching(folder, CompleteNamePattern()), .. FoldersMatching(folder, DamagedNamePattern())];

    private static DirectoryInfo[] FoldersMatching(string folder, Regex name) =>
        [.. new DirectoryInfo(folder).EnumerateDirectories().Where(it => name.IsMatch(it.Name))];

    /// <summary>
    /// Released when the process ends. A second backup would take the unfinished folder of the first one for an
    /// interrupted one.
    /// </summary>
    private static FileStream LockFolder(string folder)
    {
        try
        {
            return PrivateFile.Open(Path.Combine(folder, DataFiles.Lock), FileMode.OpenOrCreate);
        }
        catch (IOException error) when (File.Exists(Path.Combine(folder, DataFiles.Lock)))
        {
            throw new StartRefusedException(
                $"Another backup is being made in '{folder}': wait until it is complete.",
                error
            );
        }
    }

    [GeneratedRegex("^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z$", RegexOptions.CultureInvariant)]
    private static partial Regex CompleteNamePattern();

    [GeneratedRegex(
        "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z[.]part-[0-9a-f]+$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex InterruptedNamePattern();

    [GeneratedRegex(
        "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z[.]damaged$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex DamagedNamePattern();
}
