using NetworkBackend.Journals;

namespace NetworkBackend.Pictures;

/// <summary>A picture. Keyed by <see cref="PictureId"/>.</summary>
[Alias("picture"), GrainKey<PictureId>('b')]
public interface IPictureGrain : ITells
{
    /// <summary>
    /// Stores a picture for a centre, in all sizes from the smallest to the largest. For the centre's editors.
    /// </summary>
    [Alias("store")]
    Task<Outcome<PictureView>> Store(
        Command command,
        OrganisationId owner,
        PictureCaption caption,
        ImmutableArray<PictureFile> files,
        CancellationToken cancellation
    );

    /// <summary>Changes the alternative text and focal point. Idempotent.</summary>
    [Alias("describe")]
    Task<Outcome<PictureView>> Describe(Command command, PictureCaption caption, CancellationToken cancellation);

    /// <summary>
    /// Records the caption that another grain has saved with its own command, so that feeds and caches follow. Returns
    /// false if that is left to the outbox sweeper. Idempotent.
    /// </summary>
    [Alias("announce-caption")]
    Task<bool> AnnounceCaption(Caller by, CancellationToken cancellation);

    /// <summary>Deletes the picture, wherever it is used.</summary>
    [Alias("remove")]
    Task<Outcome<PictureId>> Remove(Command command, CancellationToken cancellation);

    /// <summary>Deletes the picture unless something shows it. Idempotent.</summary>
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
    Task<Outcome<PictureView>> See(Caller by, CancellationToken cancellation);
}
