using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>The permanent erasure of an update's texts and pictures.</summary>
/// <remarks>
/// An erasure of texts also erases the link to the update's original. The owner's other updates with the same text or
/// photo become a task, until <see cref="ReviewSimilarUpdates"/> decides about them.
/// </remarks>
[Alias("update-erasure")]
public interface IUpdateErasure : IGrainWithStringKey
{
    /// <summary>
    /// Deletes the texts of a revision permanently and everywhere; the hash and the reason remain. A text that the
    /// current revision still contains must be redacted there as well (<c>update.text_still_stands</c>). An update
    /// without any remaining current text leaves its feeds until it is revised. Idempotent.
    /// </summary>
    [Alias("redact-revision")]
    Task<Outcome<UpdateView>> RedactRevision(
        Command command,
        RedactionRequest redaction,
        CancellationToken cancellation
    );

    /// <summary>
    /// Erases what an earlier revision says or shows and the update no longer does; with null, of all revisions and
    /// drafts, in one transaction. A picture stays if something else shows it. Idempotent.
    /// </summary>
    [Alias("erase-earlier-revisions")]
    Task<Outcome<UpdateView>> EraseEarlierRevisions(Command command, int? revision, CancellationToken cancellation);

    /// <summary>Drops a deleted picture, and erases its captions and credits in all revisions. Idempotent.</summary>
    [Alias("forget-picture")]
    Task<bool> RemoveDeletedPicture(PictureId picture, CancellationToken cancellation);

    /// <summary>
    /// Withdraws the update, or replaces the reason for its withdrawal, and redacts all its revisions. A repeated
    /// command completes an interrupted one. With the version that the caller has read, a draft that was published
    /// meanwhile is not erased.
    /// </summary>
    [Alias("erase"), ResponseTimeout("00:00:30")]
    Task<Outcome<UpdateView>> Erase(Command command, string reason, CancellationToken cancellation);

    /// <summary>
    /// Returns the owner's other updates that have a text or photo which an erasure would cover, newest first. None for
    /// callers who may not erase.
    /// </summary>
    [Alias("list-similar-before-erasure")]
    Task<ImmutableArray<SimilarUpdate>> ListSimilarBeforeErasure(
        Caller by,
        PlannedErasure erasure,
        CancellationToken cancellation
    );

    /// <summary>Returns those that erasures have found, and that are still undecided. For the owner's staff.</summary>
    [Alias("list-similar-to-review")]
    Task<ImmutableArray<SimilarUpdate>> ListSimilarToReview(Caller by, CancellationToken cancellation);

    /// <summary>Erases or keeps similar updates. A repeated command completes an interrupted one.</summary>
    [Alias("review-similar"), ResponseTimeout("00:00:30")]
    Task<Outcome<UpdateView>> ReviewSimilarUpdates(
        Command command,
        SimilarUpdatesReview review,
        CancellationToken cancellation
    );
}
