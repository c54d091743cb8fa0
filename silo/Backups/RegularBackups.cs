using System.Globalization;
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
    /// <param name="cancellation">Interrupts it.</param>
    /// <exception cref="StartRefusedException">The backup failed, or another one is being made there.</exception>
    public async Task Add(string folder, int kept, bool withSecrets, Action<string> say, CancellationToken cancellation)
    {
        PrivateFolder.Create(folder);
        using var alone = Claim(folder);
        foreach (var interrupted in Folders(folder, Interrupted()))
        {
            interrupted.Delete(recursive: true);
        }

        var name = NameAt(clock.GetUtcNow());
        await room.Make([.. Newest(Folders(folder, Complete()), name)], cancellation);
        try
        {
            await backup.Make(Path.Combine(folder, name), withSecrets, say, cancellation);
        }
        finally
        {
            // A damaged copy is worth keeping only until there is a newer one of any kind.
            var all = Newest([.. Folders(folder, Complete()), .. Folders(folder, Damaged())], name + Backup.DamagedSuffix);
            foreach (var old in all.Skip(1).Where(it => Damaged().IsMatch(it.Name)))
            {
                old.Delete(recursive: true);
            }
        }

        foreach (var old in Newest(Folders(folder, Complete()), name).Skip(kept))
        {
            old.Delete(recursive: true);
            say($"Deleted the old backup {old.FullName}");
        }

        var toCome = kept + 1 - Folders(folder, Complete()).Length;
        await room.Forecast(new(Path.Combine(folder, name)), toCome, cancellation);
    }

    /// <summary>The path of the newest backup in a folder, also if its files are damaged; null if there is none.</summary>
    public static string? NewestIn(string folder, DateTimeOffset now) =>
        Directory.Exists(folder) ? Newest(Folders(folder, Complete()), NameAt(now)).FirstOrDefault()?.FullName : null;

    /// <summary>The folder itself if it is a backup or has none, and otherwise the newest whole backup in it.</summary>
    /// <exception cref="StartRefusedException">None of its backups is whole.</exception>
    public static async Task<string> Choose(string folder, DateTimeOffset now, Action<string> say, CancellationToken cancellation)
    {
        if (File.Exists(Path.Combine(folder, Manifest.Name)) || NewestIn(folder, now) is null)
        {
            return folder;
        }

        var whole = await Manifest.FirstWhole(Newest(Folders(folder, Complete()), NameAt(now)), say, cancellation);
        return whole?.FullName ?? throw new StartRefusedException(
            $"None of the backups in '{folder}' is whole: fetch one from your other copy.");
    }

    private static string NameAt(DateTimeOffset time) => time.ToString("yyyy-MM-dd'T'HH-mm-ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>The new backup first. Names from the future come from a wrong clock and count as the oldest: otherwise they would never be deleted.</summary>
    private static IEnumerable<DirectoryInfo> Newest(IEnumerable<DirectoryInfo> all, string now) =>
        all.OrderByDescending(it => string.CompareOrdinal(it.Name, now) <= 0).ThenByDescending(it => it.Name, StringComparer.Ordinal);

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
            throw new StartRefusedException($"Another backup is being made in '{folder}': wait until it is complete.", error);
        }
    }

    [GeneratedRegex("^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z$", RegexOptions.CultureInvariant)]
    private static partial Regex Complete();

    [GeneratedRegex("^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z[.]part-[0-9a-f]+$", RegexOptions.CultureInvariant)]
    private static partial Regex Interrupted();

    [GeneratedRegex("^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}-[0-9]{2}-[0-9]{2}Z[.]damaged$", RegexOptions.CultureInvariant)]
    private static partial Regex Damaged();
}
