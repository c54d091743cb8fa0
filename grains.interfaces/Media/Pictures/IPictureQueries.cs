namespace NetworkBackend.Pictures;

/// <summary>Reads pictures. Stateless; any key works.</summary>
[Alias("picture-queries"), GrainKey('q', "pictures")]
public interface IPictureQueries : IGrainWithStringKey
{
    /// <summary>Returns those of the given pictures that exist.</summary>
    [Alias("find")]
    Task<ImmutableArray<ShownPicture>> ListByIds(ImmutableArray<PictureId> ids, CancellationToken cancellation);

    /// <summary>
    /// Returns who may see each of these pictures, in their order; <see cref="PictureAudience.Nobody"/> also for one
    /// that does not exist.
    /// </summary>
    [Alias("audiences")]
    Task<ImmutableArray<PictureAudience>> ListAudiences(ImmutableArray<PictureId> ids, CancellationToken cancellation);

    /// <summary>Returns the id of a copy of a photo that its owner has erased everywhere; null if it has not.</summary>
    [Alias("find-erased-copy")]
    Task<PictureId?> GetErasedCopy(Photo photo, CancellationToken cancellation);

    /// <summary>
    /// Returns the smallest size that is at least <paramref name="width"/> pixels wide, else the largest; null if there
    /// is no such picture.
    /// </summary>
    [Alias("file")]
    Task<PictureFile?> GetFile(PictureId id, int width, CancellationToken cancellation);
}
