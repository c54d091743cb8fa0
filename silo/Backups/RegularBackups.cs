using System.Text.RegularExpressions;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// A folder with a backup for each night, of which only the newest stay. What was erased is gone when the last backup from before the erasure is deleted.
/// </summary>
internal sealed partial class RegularBackups(Backup backup, BackupRoom room, TimeProvider clock)
{
    /// <summary>
    /// Adds a backup, and deletes the oldest ones: when it is complete, or before if it needs their room. Other files
    /// and folders stay as they are.
    /// </summary>
    /// <param name="folder">The folder of all backups. It is created if missing.</param>
    /// <param name="kept">The number of backups to keep, with the new one.</param>
    /// <param name="withSecrets">True to include the secrets.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="StartRefusedException">The backup failed, or another one is being made there.</exception>
    public async Task Add(string folder, int kept, bool withSecrets, Action<string> say, CancellationToken cancellation)
    {
        PrivateFolder.Create(folder);
        using var alone = Claim(folder);
        foreach (var interrupted in Folders(folder, Interrupted()))
        {
            interrupted.Delete(recursive: true);
        }

        var now = clock.GetUtcNow();
        var path = Path.Combine(folder, BackupOrder.NameAt(now));
        var logicalTime = BackupOrder.Next(Copies(folder), now);
        await room.Make(Newest(folder, now), cancellation);
        try
        {
            await backup.Make(path, withSecrets, say, cancellation, logicalTime);
        }
        finally
        {
            // A damaged copy is worth keeping only until there is a newer one of any kind.
            var all = BackupOrder.NewestFirst(Copies(folder), now);
            foreach (var old in all.Skip(1).Where(it => Damaged().IsMatch(it.Name)))
            {
                old.Delete(recursive: true);
            }
        }

        foreach (var old in Newest(folder, now).Skip(kept))
        {
            old.Delete(recursive: true);
            say($"Deleted the old backup {old.FullName}");
        }

        var toCome = kept + 1 - Folders(folder, Complete()).Length;
        await room.Forecast(new(path), toCome, cancellation);
    }

    /// <summary>The path of the newest backup in a folder, also if its files are damaged; null if there is none.</summary>
    public static string? NewestIn(string folder, DateTimeOffset now) =>
        Directory.Exists(folder) && Newest(folder, now) is [var newest, ..] ? newest.FullName : null;

    /// <summary>The folder itself if it is a backup or has none, and otherwise the newest whole backup in it.</summary>
    /// <exception cref="StartRefusedException">None of its backups is whole.</exception>
    public static async Task<string> Choose(
        string folder,
        DateTimeOffset now,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        if (File.Exists(Path.Combine(folder, Manifest.Name)) || NewestIn(folder, now) is null)
        {
            return folder;
        }

        var whole = await Manifest.FirstWhole(Newest(folder, now), say, cancellation);
        return whole?.FullName
            ?? throw new StartRefusedException(
                $"None of the backups in '{folder}' is whole: fetch one from your other copy."
            );
    }

    private static IReadOnlyList<DirectoryInfo> Newest(string folder, DateTimeOffset now) =>
        BackupOrder.NewestFirst(Folders(folder, Complete()), now);

    private static DirectoryInfo[] Copies(string folder) =>
        [.. Folders(folder, Complete()), .. Folders(folder, Damaged())];

    private static DirectoryInfo[] Folders(string folder, Regex name) =>
        [.. new DirectoryInfo(folder).EnumerateDirectories().Where(it => name.IsMatch(it.Name))];

    /// <summary>Released when the process ends. A second backup would take the unfinished folder of the first one for an interrupted one.</summary>
    private static FileStream Claim(string folder)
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
    private static partial Regex Complete();

    [GeneratedRegex(
        "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z[.]part-[0-9a-f]+$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Interrupted();

    [GeneratedRegex(
        "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z[.]damaged$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Damaged();
}
