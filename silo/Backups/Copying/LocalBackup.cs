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

    /// <summary>The backups at any depth of a folder, oldest first. None counts as intact until it is verified.</summary>
    public static ImmutableArray<LocalBackup> ListAll(string folder, DateTimeOffset now) =>
        [
            .. from backup in BackupOrder.NewestFirst(ListFinished(folder), now).Reverse()
            let name = Path.GetRelativePath(folder, backup.FullName)
            let made = BackupOrder.TimeFromName(backup) ?? backup.LastWriteTimeUtc
            select new LocalBackup(name, made, IsIntact: false),
        ];

    /// <summary>Finds the files to send. The backup is hashed only if there are any.</summary>
    /// <param name="folder">The folder of all backups.</param>
    /// <param name="copy">What the receiver has of it; null for nothing.</param>
    /// <param name="say">Called if it is not copied.</param>
    public async Task<LocalBackup> Verify(string folder, ReceivedBackup? copy, Action<string> say)
    {
        DirectoryInfo backup = new(Path.Combine(folder, Name));
        try
        {
            var changed = await ListVerifiedChanges(backup, copy);
            return this with { IsIntact = !BackupFolders.HasBrokenLog(backup), FilesToSend = changed };
        }
        catch (Exception error) when (error is StartRefusedException or IOException or UnauthorizedAccessException)
        {
            say($"{backup.FullName} is damaged, and is not copied.");
            return this;
        }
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
