using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>A post that must not come in when its website sends it. Pure.</summary>
/// <param name="Source">The feed or website that it was imported from; null for a mirrored post.</param>
/// <param name="ExternalId">The salted id of a mirrored post; null for an imported one.</param>
/// <param name="Ending">The withdrawal or merge that keeps it away.</param>
/// <param name="Reason">The text that a withdrawal names.</param>
internal sealed record RemovedPost(
    OrganisationId Owner,
    bool IsOwnedByMember,
    SourceId? Source,
    StoredText? ExternalId,
    UpdateEvent Ending,
    StoredText? Reason
)
{
    /// <summary>Creates an update without the post's text, and ends it at once. An existing one stays.</summary>
    public Decision<UpdateEvent> CreatePlaceholder(Update update, DateTimeOffset now)
    {
        if (update.State != UpdateState.Unknown)
        {
            return Decision.AlreadySo;
        }

        UpdateContent untitled = new([new("nb", ErasedTexts.Untitled, Body: "")], Topics: [], Tags: [], Networks: []);
        var (hashes, texts) = UpdateTexts.ToHashesAndTexts(untitled);
        UpdateDrafted drafted = new(Owner, hashes, FirstPublished: null, now)
        {
            Imported = Source is { } id ? new(id, LinkHash: null, hashes.Texts[0]) : null,
            OfMember = IsOwnedByMember ? true : null,
        };
        var identified = Update.RecordExternalIdIfGiven(ExternalId?.Hash).Events;
        return Decision.Of<UpdateEvent>([drafted, .. identified, Ending]).Storing([.. texts, Reason, ExternalId]);
    }
}
