using NetworkBackend.Minutes;

namespace NetworkBackend.Updates;

/// <summary>Creating, deleting and restoring a draft.</summary>
[Alias("update-drafting")]
public interface IUpdateDrafting : IGrainWithStringKey
{
    /// <summary>Creates the update as <c>draft</c>, or as <c>inviting</c> if other centres are invited.</summary>
    [Alias("create-draft"), CreatesGrain]
    Task<Outcome<UpdateView>> CreateDraft(Command command, UpdateDraft draft, CancellationToken cancellation);

    /// <summary>
    /// Saves a text of an activity's minutes, and creates the update as a draft with exactly that text. The minutes
    /// themselves are followed by the group work, if that fits. The version in
    /// <paramref name="source"/> is the one that the edit is based on. Nothing is saved if the caller cannot begin an
    /// update. A repeated command completes an interrupted one.
    /// </summary>
    [Alias("draft-from-minutes")]
    Task<Outcome<UpdateView>> CreateDraftFromMinutes(
        Command command,
        OrganisationId owner,
        PartSource source,
        PartText text,
        CancellationToken cancellation
    );

    /// <summary>
    /// Deletes a draft. Nobody can read or change it then, but staff can restore it for 30 days. After that, its texts
    /// and pictures are erased automatically. <see cref="IUpdateErasure.Erase"/> does so at once. Idempotent.
    /// </summary>
    [Alias("delete-draft")]
    Task<Outcome<UpdateView>> DeleteDraft(Command command, CancellationToken cancellation);

    /// <summary>Restores a deleted draft, with its invitations and without its schedule. Idempotent.</summary>
    [Alias("restore-draft")]
    Task<Outcome<UpdateView>> RestoreDraft(Command command, CancellationToken cancellation);

    /// <summary>Returns a deleted draft to staff of its owner; <c>update.not_found</c> if it is not deleted.</summary>
    [Alias("get-deleted")]
    Task<Outcome<DeletedUpdate>> GetDeleted(Caller by, CancellationToken cancellation);
}
