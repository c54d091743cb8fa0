using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>A finished backup on this machine, compared with its copy.</summary>
/// <param name="Name">Its path below the folder of all backups.</param>
/// <param name="Made">When it began, by the clock of that time.</param>
/// <param name="IsIntact">True if the receiver has all of it once the files are sent.</param>
internal sealed record LocalBackup(string Name, DateTimeOffset Made, bool IsIntact)
{
    /// <summary>The names of the files that the receiver lacks.</summary>
    public ImmutableArray<string> FilesToSend { get; init; } = [];

    /// <summary>The backups at any depth of a folder, oldest first. Only those that have changed are hashed.</summary>
    /// <param name="say">Called for each backup that is not copied.</param>
    public static async Task<ImmutableArray<LocalBackup>> ListAll(
        string folder,
        ImmutableArray<ReceivedBackup> received,
        DateTimeOffset now,
        Action<string> say
    )
    {
        List<LocalBackup> backups = [];
        foreach (var backup in BackupOrder.NewestFirst(ListFinished(folder), now).Reverse())
        {
            var name = Path.GetRelativePath(folder, backup.FullName);
            var made = BackupOrder.TimeFromName(backup) ?? backup.LastWriteTimeUtc;
            try
            {
                var changed = await ListVerifiedChanges(backup, received.FirstOrDefault(it => it.Name == name));
                backups.Add(new(name, made, IsIntact: !BackupFolders.HasBrokenLog(backup)) { FilesToSend = changed });
            }
            catch (Exception error) when (error is StartRefusedException or IOException or UnauthorizedAccessException)
            {
                say($"{backup.FullName} is damaged, and is not copied.");
                backups.Add(new(name, made, IsIntact: false));
            }
        }

        return [.. backups];
    }

    /// <summary>The job's lists have one path on each line, so they cannot name a folder with a line break.</summary>
    private static IEnumerable<DirectoryInfo> ListFinished(string folder)
    {
        var subfolders = BackupFolders.ListSubfolders(folder).Where(IsListable);
        var nested = subfolders.SelectMany(it => ListFinished(it.FullName));
        return BackupFolders.ListAll(folder).Where(IsListable).Concat(nested);

        static bool IsListable(DirectoryInfo subfolder) =>
            subfolder.LinkTarget is null
            && !BackupFolders.IsUnfinished(subfolder)
            && !Rehearsal.IsMarked(subfolder.FullName)
            && !subfolder.Name.Any(char.IsControl);
    }

    /// <summary>A backup that is damaged here must not replace its whole copy.</summary>
    /// <exception cref="StartRefusedException">It is damaged.</exception>
    private static async Task<ImmutableArray<string>> ListVerifiedChanges(DirectoryInfo backup, ReceivedBackup? copy)
    {
        var manifest = Manifest.Read(backup.FullName);
        var files = CopiedFiles.Names.Select(it => new FileInfo(Path.Combine(backup.FullName, it)));
        var expected = files.Where(it => it.Exists || manifest.Files.ContainsKey(it.Name));
        var changed = expected.Where(it => !it.Exists || copy?.HasWhole(it) != true);
        ImmutableArray<string> names = [.. changed.Select(it => it.Name)];
        if (!names.IsEmpty)
        {
            var withoutSecrets = manifest.Files.RemoveRange([DataFiles.JournalKey, DataFiles.KeysSecret]);
            var copied = manifest with { Files = withoutSecrets };
            await copied.VerifyFiles(backup.FullName, CancellationToken.None);
        }

        return names;
    }
}
