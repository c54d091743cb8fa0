namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>What rsync compares to see whether a file has changed.</summary>
/// <param name="Size">In bytes.</param>
/// <param name="Written">In whole seconds.</param>
internal readonly record struct FileStamp(long Size, DateTimeOffset Written)
{
    public static FileStamp Of(FileInfo file)
    {
        var seconds = new DateTimeOffset(file.LastWriteTimeUtc).ToUnixTimeSeconds();
        return new(file.Length, DateTimeOffset.FromUnixTimeSeconds(seconds));
    }
}

/// <summary>A backup at the receiver, which may be incomplete.</summary>
/// <param name="Name">Its path below the folder that was listed.</param>
/// <param name="Files">Its files by name. There is at least one.</param>
internal sealed record ReceivedBackup(string Name, ImmutableDictionary<string, FileStamp> Files)
{
    public bool IsRegular => BackupOrder.TimeFromName(Name) is not null;

    public bool HasManifest => Files.ContainsKey(Manifest.Name);

    public DateTimeOffset LastWritten => Files.Values.Max(it => it.Written);

    public DateTimeOffset Made => BackupOrder.TimeFromName(Name) ?? LastWritten;

    /// <summary>The ids of the keys that its files are encrypted with; empty for a plain backup.</summary>
    public IEnumerable<string> Keys =>
        Files.Keys.Select(it => CopiedFiles.ParseEncryptedName(it)?.Key).OfType<string>();

    /// <summary>True if it has all of the file, plain or encrypted. rsync sets a file's time last.</summary>
    public bool HasWhole(FileInfo file)
    {
        var stamp = FileStamp.Of(file);
        var encrypted = Files.Where(it => CopiedFiles.ParseEncryptedName(it.Key)?.Name == file.Name);
        return Files.GetValueOrDefault(file.Name) == stamp
            || encrypted.Any(it => it.Value.Written == stamp.Written && it.Value.Size > stamp.Size);
    }
}

/// <summary>A subfolder at the receiver.</summary>
/// <param name="Copy">The subfolder, as rsync takes it.</param>
internal sealed record ReceivedCopy(string Copy, ImmutableArray<ReceivedBackup> Backups);
