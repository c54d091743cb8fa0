namespace NetworkBackend.Files;

/// <summary>One version of a file. Keyed by <see cref="FileId"/>.</summary>
[Alias("file"), GrainKey<FileId>('d')]
public interface IFileGrain : IGrainWithStringKey
{
    /// <summary>Stores a file whose parts are complete. For editors of its owner.</summary>
    [Alias("store")]
    Task<Outcome<FileView>> Store(Command command, FileDraft draft, CancellationToken cancellation);

    /// <summary>Erases the file, unless something shows it now. Idempotent.</summary>
    [Alias("remove")]
    Task<Outcome<FileId>> Remove(Command command, CancellationToken cancellation);

    /// <summary>
    /// Returns the file to its owner, and to everybody who may see something that shows it; otherwise
    /// <c>file.not_found</c>.
    /// </summary>
    [Alias("see")]
    Task<Outcome<FileView>> GetForCaller(Caller by, CancellationToken cancellation);
}
