using System.Text.Json.Serialization;

namespace NetworkBackend.Updates;

/// <summary>Deletion of drafts, which staff can undo for some time.</summary>
internal sealed partial record Update
{
    /// <summary>How long a deleted draft can be restored.</summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromDays(30);

    /// <summary>
    /// When something happens by itself: the publication, or the erasure of a deleted draft. A draft is withdrawn
    /// before its texts are redacted, so this stays until they are, in case the server stops in between. A draft has
    /// one revision, so no other texts can be left then.
    /// </summary>
    [JsonIgnore]
    public DateTimeOffset? NextDeadline =>
        PublishAt ?? (State == UpdateState.Withdrawn && UnredactedTexts.IsEmpty ? null : EraseAt);

    /// <summary>The draft as it was before it was deleted, for those who may see and change it then.</summary>
    [JsonIgnore]
    private Update BeforeDeletion => State == UpdateState.Deleted ? With(new DraftRestored()) : this;

    public Decision<UpdateEvent> DeleteDraft(UpdateViewer viewer, DateTimeOffset now) =>
        (BeforeDeletion.CheckEditorOfOwner(viewer), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Deleted) => Decision.AlreadySo,
            (_, UpdateState.Published) => UpdateRefusals.IsPublished,
            (_, UpdateState.Withdrawn) => UpdateRefusals.IsWithdrawn,
            (_, UpdateState.Merged) => UpdateRefusals.IsMerged,
            _ => new DraftDeleted(now + KeptFor),
        };

    /// <summary>Only the owner's staff can read a deleted draft.</summary>
    public Refusal? CheckCanReadDeletedDraft(Caller by)
    {
        var isDeleted = State == UpdateState.Deleted && EraseAt is not null;
        return isDeleted && by.MayReadFor(Owner) && by.MayReadUpdates() ? null : UpdateRefusals.NotFound;
    }

    public Decision<UpdateEvent> RestoreDraft(UpdateViewer viewer) =>
        (BeforeDeletion.CheckEditorOfOwner(viewer), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Deleted) => new DraftRestored(),
            (_, UpdateState.Withdrawn) => UpdateRefusals.IsWithdrawn,
            _ => Decision.AlreadySo,
        };

    /// <summary>Withdraws the update before its texts are erased, also if it is a deleted draft.</summary>
    public Decision<UpdateEvent> WithdrawForErasure(UpdateViewer viewer, string reason, DateTimeOffset now) =>
        (BeforeDeletion.CheckEditorOfOwner(viewer), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Withdrawn) => Decision.AlreadySo,
            _ => BeforeDeletion.Withdraw(viewer, reason, now),
        };

    /// <summary>
    /// Withdraws a deleted draft when the time for its erasure has come. Does nothing if somebody has restored it
    /// meanwhile.
    /// </summary>
    public Decision<UpdateEvent> WithdrawForErasureWhenDue(string reason, DateTimeOffset now) =>
        State == UpdateState.Deleted && EraseAt <= now
            ? WithdrawForErasure(SystemEditor, reason, now)
            : Decision.AlreadySo;
}
