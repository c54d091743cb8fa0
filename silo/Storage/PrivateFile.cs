namespace NetworkBackend.Silo.Storage;

/// <summary>Files that only their owner can read.</summary>
public static class PrivateFile
{
    private const UnixFileMode OwnersAlone = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>The name of a file until it is complete. A crash can leave it behind.</summary>
    public static string PartialFileName(string file) => $"{file}.part";

    /// <summary>Writes a line durably. The file appears completely or not at all.</summary>
    public static void Write(string file, string line)
    {
        var partial = PartialFileName(file);
        using (var stream = Open(partial, FileMode.Create))
        {
            using StreamWriter writer = new(stream);
            writer.WriteLine(line);
            writer.Flush();
            stream.Flush(flushToDisk: true);
        }

        File.Move(partial, file, overwrite: true);

        // Otherwise, after a power cut, data that depends on the file could exist without it.
        DurableFiles.SyncToDisk(Path.GetDirectoryName(Path.GetFullPath(file))!);
    }

    /// <summary>Opens a file for reading and writing. If it creates the file, only the owner can read it.</summary>
    public static FileStream Open(string file, FileMode mode, FileShare share = FileShare.None)
    {
        FileStreamOptions options = new()
        {
            Mode = mode,
            Access = FileAccess.ReadWrite,
            Share = share,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnersAlone;
        }

        return new(file, options);
    }

    /// <summary>Restricts an existing file to its owner.</summary>
    public static void RestrictToOwner(string file)
    {
        if (!OperatingSystem.IsWindows() && File.Exists(file) && File.GetUnixFileMode(file) != OwnersAlone)
        {
            File.SetUnixFileMode(file, OwnersAlone);
        }
    }
}
