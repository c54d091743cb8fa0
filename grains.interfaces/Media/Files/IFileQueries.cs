namespace NetworkBackend.Files;

/// <summary>Reads files and writes their parts. Stateless; any key works.</summary>
[Alias("file-queries"), GrainKey('q', "files")]
public interface IFileQueries : IGrainWithStringKey
{
    /// <summary>Returns those of the given files that exist and belong to this centre.</summary>
    [Alias("of-owner")]
    Task<ImmutableArray<AttachedFile>> ListByOwner(
        OrganisationId owner,
        ImmutableArray<FileId> ids,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the file behind an address: the newest version that something shows, or a certain one. Only what the
    /// caller may see; null if there is nothing. Only its owner sees a version that nothing shows any more.
    /// </summary>
    /// <param name="address">The id of any version.</param>
    /// <param name="number">The number of the wanted version; null for the newest.</param>
    [Alias("serve")]
    Task<ServedFile?> GetServedFile(Caller by, FileId address, int? number, CancellationToken cancellation);

    /// <summary>Returns the properties of those of these files that exist. For those who may see them.</summary>
    [Alias("properties")]
    Task<ImmutableArray<FileProperties>> ListProperties(ImmutableArray<FileId> ids, CancellationToken cancellation);

    /// <summary>
    /// Returns all text in each of these files, also what is not searched; empty for an unknown one. For those who may
    /// see them.
    /// </summary>
    [Alias("texts")]
    Task<ImmutableArray<string>> ListTexts(ImmutableArray<FileId> ids, CancellationToken cancellation);

    /// <summary>Returns a part of a file, counted from 0; empty if it was erased. For those who may see it.</summary>
    [Alias("part")]
    Task<ImmutableArray<byte>> GetPart(FileId id, int number, CancellationToken cancellation);

    /// <summary>Writes a part of an upload. Durable when it returns.</summary>
    [Alias("write")]
    Task WriteUploadPart(FileParts to, int number, ImmutableArray<byte> content, CancellationToken cancellation);

    /// <summary>Returns a part of an upload that is not stored as a file yet.</summary>
    [Alias("written")]
    Task<ImmutableArray<byte>> GetUploadPart(FileParts of, int number, CancellationToken cancellation);

    /// <summary>
    /// Stores a complete upload as a file, which only its owner sees until something shows it. The same file sent twice
    /// is stored once, unless it was erased in between or more of it could be read. Parts that no file has are deleted.
    /// </summary>
    [Alias("store-once")]
    Task<Outcome<FileView>> CompleteUpload(Caller by, FileDraft draft, CancellationToken cancellation);

    /// <summary>Deletes the parts of an upload that failed. Idempotent.</summary>
    [Alias("discard")]
    Task DiscardUpload(FileParts parts, CancellationToken cancellation);
}
