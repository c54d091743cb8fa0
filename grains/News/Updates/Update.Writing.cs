using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Proceedings;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>The first draft of an update, and its revisions.</summary>
internal sealed partial record Update
{
    /// <remarks>Whoever calls this checks that the key has the scope to publish or schedule.</remarks>
    public Decision<UpdateEvent> Draft(
        UpdateViewer who,
        UpdateDraft draft,
        ContentHashes hashes,
        UpdateContext context,
        DateTimeOffset now,
        Provenance? source = null
    )
    {
        if (State != UpdateState.Unknown)
        {
            return Hidden(who) ?? UpdateRefusals.Exists;
        }

        var refusal = CheckAuthor(who.By, draft)
            ?? CheckPublishers(draft, context)
            ?? CheckNewContent(draft, hashes, now)
            ?? context.Check(who.By);
        if (refusal is not null)
        {
            return refusal;
        }

        var firstPublished = draft.FirstPublished?.ToUniversalTime();
        List<UpdateEvent> events =
        [
            new UpdateDrafted(
                draft.Owner,
                hashes,
                firstPublished,
                now,
                source,
                OfMember: context.IsOfMember ? true : null
            ),
            .. Invitations(draft.Invite, draft.InviteMembers),
        ];

        if (draft.PublishAt is { } moment)
        {
            var scheduled = TimeOf(moment, now);
            if (scheduled.Refusal is not null)
            {
                return scheduled.Refusal;
            }

            events.Add(new PublicationScheduled(scheduled.Time));
        }
        else if (draft.Publish)
        {
            events.Add(PublicationOf(hashes, firstPublished, now));
        }

        return events.ToImmutableArray();
    }

    private static Refusal? CheckAuthor(Caller by, UpdateDraft draft)
    {
        if (!by.MayEditFor(draft.Owner))
        {
            return by.Organisation == draft.Owner ? CommonRefusals.NotAnEditor : UpdateRefusals.NotTheOwner;
        }

        var isBackdated = draft.FirstPublished is not null;
        return isBackdated && !by.IsOperator ? UpdateRefusals.BackdatingNotAllowed : null;
    }

    private static Refusal? CheckPublishers(UpdateDraft draft, UpdateContext context)
    {
        if (context.NotCentres.Contains(draft.Owner))
        {
            return UpdateRefusals.OwnerCannotPublish;
        }

        // A member organisation publishes only within networks.
        if (context.IsOfMember && draft.Content.Networks.IsEmpty)
        {
            return UpdateRefusals.OwnerCannotPublish;
        }

        var invitesOwner = draft.Invite.Contains(draft.Owner) || draft.InviteMembers.Contains(draft.Owner);
        return invitesOwner ? UpdateRefusals.OwnerInvited : null;
    }

    private Refusal? CheckNewContent(UpdateDraft draft, ContentHashes hashes, DateTimeOffset now) =>
        UpdateContentRules.Check(draft.Content, draft.RequiresBody)
        ?? UpdateContentFields.All.Check(draft.Content)
        ?? CheckOriginalDate(hashes, now)
        ?? CheckMembersOnlyHasNetwork(hashes);

    /// <param name="change">The requested change.</param>
    /// <param name="hashes">The content after it.</param>
    /// <param name="content">The same with its texts.</param>
    /// <param name="context">Facts from other grains.</param>
    /// <param name="replaced">Files to erase, because only earlier versions have them; null for none.</param>
    public Decision<UpdateEvent> Revise(
        UpdateViewer who,
        UpdateChange change,
        ContentHashes hashes,
        UpdateContent content,
        UpdateContext context,
        DateTimeOffset now,
        ReplacedAttachments? replaced = null
    )
    {
        var refusal = ForOwner(who) ?? CheckRevisedContent(change, hashes, content, now) ?? context.Check(who.By);
        if (refusal is not null)
        {
            return refusal;
        }

        var centres = (change.Invite ?? []).Distinct().Where(it => Others.Of(it) is null).ToImmutableArray();
        var members = change.InviteMembers.RemoveAll(it => Others.Of(it) is not null);
        if (centres.Contains(Owner) || members.Contains(Owner))
        {
            return UpdateRefusals.OwnerInvited;
        }

        UpdateEvent[] invited = [.. Invitations(centres, members)];
        if (Imported is not null && invited.Length > 0)
        {
            return UpdateRefusals.ImportedNotJoint;
        }

        UpdateChangeKind? kind = change.Kind == UpdateChangeKind.Correction || Others.IsEmpty ? null : change.Kind;
        UpdateEvent[] written = hashes.Equals(Said) ? [] : [WritingOf(hashes, now, kind)];
        UpdateEvent[] erased =
            replaced is null || replaced.Attached.IsEmpty
                ? []
                : [new TextsRedacted(Revision, [], replaced.Attached, replaced.ReasonHash, now, Files: replaced.Files)];
        ImmutableArray<UpdateEvent> events = [.. written, .. invited, .. erased];
        var changesAcceptedText = Accepted.Any() && !hashes.SaysTheSame(Said);
        return State switch
        {
            UpdateState.Withdrawn => UpdateRefusals.IsWithdrawn,
            UpdateState.Merged => UpdateRefusals.IsMerged,
            _ when events.IsEmpty => Decision.AlreadySo,
            _ when IsPublicSoon && !who.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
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
        ?? CheckAudience(hashes)
        ?? CheckRedacted(change, hashes);

    /// <summary>The event that gives the update this content.</summary>
    public UpdateEvent WritingOf(ContentHashes said, DateTimeOffset now, UpdateChangeKind? kind = null)
    {
        bool? onlyLabels = External is not null && said.DiffersOnlyInLabels(Said) ? true : null;
        if (State == UpdateState.Published)
        {
            return new UpdateRevised(Revision + 1, said, now, Kind: kind) { OnlyLabels = onlyLabels };
        }

        return new UpdateEdited(said, Kind: kind) { OnlyLabels = onlyLabels };
    }

    /// <summary>Checks the resulting content, because another change may have come first.</summary>
    private static Refusal? CheckMembersOnlyHasNetwork(ContentHashes said) =>
        said is { Audience: Audience.Members, Networks.IsEmpty: true } ? UpdateRefusals.MembersOfNothing : null;

    /// <summary>
    /// Checks that the audience does not grow once others have agreed or read: an update for members may then keep or drop its networks, but not add any.
    /// </summary>
    private Refusal? CheckAudience(ContentHashes said)
    {
        var isWider = said.Audience != Said.Audience || (IsForMembers && said.Networks.Except(Said.Networks).Any());
        return isWider && (State == UpdateState.Published || IsJoint) ? UpdateRefusals.AudienceFixed : null;
    }

    private Refusal? CheckRedacted(UpdateChange change, ContentHashes said) =>
        change.Texts is not null && said.Texts.Any(it => IsRedacted(it.Hash)) ? UpdateRefusals.TextRedacted : null;
}
