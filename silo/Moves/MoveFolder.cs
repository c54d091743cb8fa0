using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Moves;

/// <summary>
/// The new data folder of a migration. It gets the secrets and the anchors, because the event log is the same.
/// </summary>
internal sealed class MoveFolder
{
    private static readonly ImmutableArray<string> files =
    [
        DataFiles.JournalKey,
        DataFiles.KeysSecret,
        DataFiles.OperatorKey,
        DataFiles.Anchors,
    ];
    private readonly string _from;
    private readonly string _to;

    /// <summary>Checks the folder and changes nothing.</summary>
    /// <exception cref="StartRefusedException">It contains other files.</exception>
    public MoveFolder(string from, string to)
    {
        _from = from;
        _to = to;
        if (
            Directory.Exists(to)
            && Directory.GetFileSystemEntries(to).FirstOrDefault(it => !IsFileOfThisMove(Path.GetFileName(it)))
                is { } unexpected
        )
        {
            throw new StartRefusedException(
                $"The data folder '{to}' contains '{Path.GetFileName(unexpected)}', and a migration overwrites nothing: choose an empty folder with --data."
            );
        }
    }

    /// <summary>Copies the files. Safe to repeat.</summary>
    public void CopySecretsAndAnchors()
    {
        PrivateFolder.Create(_to);
        foreach (
            var name in files.Where(it => File.Exists(Path.Combine(_from, it)) && !File.Exists(Path.Combine(_to, it)))
        )
        {
            var part = PrivateFile.PartialFileName(Path.Combine(_to, name));
            var whole = Path.Combine(_to, name);
            File.Copy(Path.Combine(_from, name), part, overwrite: true);
            PrivateFile.RestrictToOwner(part);
            DurableFiles.SyncToDisk(part);
            DurableFiles.Move(part, whole);
        }
    }

    private bool IsFileOfThisMove(string name) =>
        name == DataFiles.Lock
        || files.Any(it => name == PrivateFile.PartialFileName(it))
        || files.Contains(name)
            && File.Exists(Path.Combine(_from, name))
            && File.ReadAllBytes(Path.Combine(_from, name))
                .AsSpan()
                .SequenceEqual(File.ReadAllBytes(Path.Combine(_to, name)));
}
