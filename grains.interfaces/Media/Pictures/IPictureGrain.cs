using NetworkBackend.Journals;

namespace NetworkBackend.Pictures;

/// <summary>A picture. Keyed by <see cref="PictureId"/>.</summary>
[Alias("picture"), GrainKey<PictureId>('b')]
public interface IPictureGrain : IOutboxOwner
{
    /// <summary>
    /// Stores a picture for a centre, in all sizes from the smallest to the largest. For the centre's editors.
    /// A photo that the centre has erased everywhere is refused with <c>picture.erased</c>.
    /// </summary>
    [Alias("store")]
    Task<Outcome<PictureView>> Store(
        Command command,
        OrganisationId owner,
        PictureCaption caption,
        ImmutableArray<PictureFile> files,
        CancellationToken cancellation
    );

    /// <summary>
    /// The same when staff have confirmed that they want an erased photo again. Sources and programs still cannot send
    /// it.
    /// </summary>
    [Alias("store-despite-erasure")]
    Task<Outcome<PictureView>> StoreDespiteErasure(
        Command command,
        OrganisationId owner,
        PictureCaption caption,
        ImmutableArray<PictureFile> files,
        CancellationToken cancellation
    );

    /// <summary>Changes the alternative text and focal point. Idempotent.</summary>
    [Alias("describe")]
    Task<Outcome<PictureView>> SetCaption(Command command, PictureCaption caption, CancellationToken cancellation);

    /// <summary>
    /// Records the caption that another grain has saved with its own command, so that feeds and caches follow. Returns
    /// false if that is left to the outbox sweeper. Idempotent.
    /// </summary>
    [Alias("announce-caption")]
    Task<bool> AnnounceCaption(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Erases the picture and its owner's other copies of the same <see cref="Photo"/>, wherever they are used, and
    /// keeps that photo from being stored again.
    /// </summary>
    /// <param name="everywhere">
    /// False erases this copy alone. Null is the same as true, but is refused with <c>picture.copy_in_use</c> if an
    /// item has another copy and none has this one.
    /// </param>
    [Alias("remove"), ResponseTimeout("00:00:30")]
    Task<Outcome<PictureId>> Remove(Command command, bool? everywhere, CancellationToken cancellation);

    /// <summary>Deletes this copy alone, unless something shows it. Idempotent.</summary>
    [Alias("remove-unused")]
    Task<Outcome<PictureId>> RemoveUnused(Command command, CancellationToken cancellation);

    /// <summary>
    /// Returns the picture, or <c>picture.not_found</c>. For other grains, which check permissions themselves.
    /// </summary>
    [Alias("get")]
    Task<Outcome<PictureView>> Get(CancellationToken cancellation);

    /// <summary>
    /// Returns the picture to its owner, and to everybody who may see something that shows it; otherwise
    /// <c>picture.not_found</c>.
    /// </summary>
    [Alias("see")]
    Task<Outcome<PictureView>> GetForCaller(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns the owner whose items may name this id: also after <see cref="Remove"/>, so that an item is saved
    /// without the photo instead of being refused. Null for any other id.
    /// </summary>
    [Alias("find-owner")]
    Task<OrganisationId?> GetOwner(CancellationToken cancellation);

    /// <summary>
    /// Lists the items that <see cref="Remove"/> would take the photo from, current ones first. For the owner's
    /// editors.
    /// </summary>
    [Alias("list-uses-of-copies")]
    Task<Outcome<ImmutableArray<PhotoUse>>> ListUsesOfCopies(Caller by, CancellationToken cancellation);
}
