using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Updates;

/// <summary>The revisions of an update.</summary>
internal sealed partial record Update
{
    /// <param name="hashes">The content after it.</param>
    /// <param name="content">The same with its texts.</param>
    /// <param name="context">Facts from other grains.</param>
    /// <param name="replaced">Files to erase, because only earlier versions have them; null for none.</param>
    public Decision<UpdateEvent> Revise(
        UpdateViewer viewer,
        UpdateChange change,
        ContentHashes hashes,
        UpdateContent content,
        UpdateContext context,
        DateTimeOffset now,
        ReplacedAttachments? replaced = null
    )
    {
        var refusal = CheckEditorOfOwner(viewer)
            ?? CheckRevisedContent(change, hashes, content, now)
            ?? CheckReferences(viewer.By, context);
        if (refusal is not null)
        {
            return refusal;
        }

        var centres = (change.Invite ?? [])
            .Distinct()
            .Where(it => CoPublisherConsents.ConsentOf(it) is null)
            .ToImmutableArray();
        var members = change.InviteMembers.RemoveAll(it => CoPublisherConsents.ConsentOf(it) is not null);
        if (centres.Contains(Owner) || members.Contains(Owner))
        {
            return UpdateRefusals.OwnerInvited;
        }

        UpdateEvent[] invited = [.. InvitationEvents(centres, members)];
        if (ImportOrigin is not null && !Following.IsFromExport && invited.Length > 0)
        {
            return UpdateRefusals.ImportedNotJoint;
        }

        UpdateChangeKind? kind =
            change.Kind == UpdateChangeKind.Correction || CoPublisherConsents.IsEmpty ? null : change.Kind;
        UpdateEvent[] writtenEvents = hashes.Equals(Hashes) ? [] : [CreateContentEvent(hashes, now, kind)];
        UpdateEvent[] erased =
            replaced is null || replaced.AttachmentHashes.IsEmpty
                ? []
                :
                [
                    new TextsRedacted(
                        Revision,
                        [],
                        replaced.AttachmentHashes,
                        replaced.ReasonHash,
                        now,
                        Files: replaced.Files
                    ),
                ];
        ImmutableArray<UpdateEvent> events = [.. writtenEvents, .. invited, .. erased];
        var changesAcceptedText = AcceptedCentres.Any() && !hashes.HasSameVisibleContent(Hashes);
        return State switch
        {
            UpdateState.Withdrawn when !AwaitsComparison => UpdateRefusals.IsWithdrawn,
            UpdateState.Merged => UpdateRefusals.IsMerged,
            _ when events.IsEmpty => Decision.AlreadySo,
            _ when IsPublishedOrScheduled && !viewer.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            _ when changesAcceptedText && change.IsKindUndecided => UpdateRefusals.KindUndecided,
            _ => events,
        };
    }

    private Refusal? CheckRevisedContent(
        UpdateChange change,
        ContentHashes hashes,
        UpdateContent content,
        DateTimeOffset now
    ) =>
        UpdateContentRules.Check(content, change.RequiresBody)
        ?? CheckMembersOnlyHasNetwork(hashes)
        ?? CheckOriginalDate(hashes, now)
        ?? CheckNetworks(hashes)
        ?? CheckAudienceNotWidened(hashes)
        ?? CheckTextsNotRedacted(change, hashes);

    /// <summary>The event that gives the update this content.</summary>
    public UpdateEvent CreateContentEvent(ContentHashes hashes, DateTimeOffset now, UpdateChangeKind? kind = null) =>
        IsPublishedOrHidden
            ? new UpdateRevised(Revision + 1, hashes, now, Kind: kind)
            : new UpdateEdited(hashes, Kind: kind);

    /// <summary>Checks the resulting content, because another change may have come first.</summary>
    private static Refusal? CheckMembersOnlyHasNetwork(ContentHashes hashes) =>
        hashes is { Audience: Audience.Members, Networks.IsEmpty: true } ? UpdateRefusals.MembersOfNothing : null;

    /// <summary>
    /// Checks that the audience does not grow once others have agreed or read: an update for members may then keep or
    /// drop its networks, but not add any.
    /// </summary>
    private Refusal? CheckAudienceNotWidened(ContentHashes hashes)
    {
        var isWider =
            hashes.Audience != Hashes.Audience || (IsForMembers && hashes.Networks.Except(Hashes.Networks).Any());
        return isWider && (IsPublishedOrHidden || IsJoint) ? UpdateRefusals.AudienceFixed : null;
    }

    private Refusal? CheckTextsNotRedacted(UpdateChange change, ContentHashes hashes) =>
        change.Texts is not null && hashes.Texts.Any(it => IsRedacted(it.Hash)) ? UpdateRefusals.TextRedacted : null;
}
