namespace NetworkBackend.Updates;

/// <summary>Changes of an update's content, and its revisions.</summary>
[Alias("update-revising")]
public interface IUpdateRevising : IGrainWithStringKey
{
    /// <summary>Changes the content, or invites more centres. Idempotent.</summary>
    [Alias("revise")]
    Task<Outcome<UpdateView>> Revise(Command command, UpdateChange change, CancellationToken cancellation);

    /// <summary>
    /// Returns revisions after a cursor, oldest first, at most <paramref name="limit"/>. For callers who may see the
    /// update. Of an imported or mirrored one, the public gets only the current revision.
    /// </summary>
    [Alias("revisions")]
    Task<Outcome<ImmutableArray<RevisionSummary>>> ListRevisions(
        Caller by,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns one revision in full, or <c>update.no_revision</c>.</summary>
    [Alias("revision")]
    Task<Outcome<UpdateRevision>> GetRevision(Caller by, int number, CancellationToken cancellation);
}
