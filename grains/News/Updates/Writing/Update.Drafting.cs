using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;

namespace NetworkBackend.Updates;

/// <summary>The creation of an update.</summary>
internal sealed partial record Update
{
    /// <summary>A key without the scope for activities can only quote the minutes that the public can read.</summary>
    public static Caller AsReaderOfMinutes(Caller by) => by.MayReadActivities() ? by : Caller.Public;

    /// <summary>
    /// Creates the update, invites its co-publishers, and publishes or schedules it if the draft asks for that.
    /// </summary>
    /// <remarks>
    /// Three checks come before this decision, in this order:
    /// <list type="number">
    /// <item>
    /// A key with scopes needs the scope to publish or schedule. The endpoint checks that, and
    /// <see cref="CheckPublishingScope"/> does for a mirrored post.
    /// </item>
    /// <item>A draft with a <see cref="UpdateDraft.Source"/> needs a text that the caller may quote.
    /// <see cref="IMinutesGrain.GetPartForQuoting"/> decides that.</item>
    /// <item>A copy needs an original that the caller can read, and that has the same owner:
    /// <see cref="CheckCanCopyOriginal"/>.</item>
    /// </list>
    /// The first two also refuse a repeated command. The last two supply the content that this decision checks.
    /// </remarks>
    /// <param name="hashes">The draft's content as the event holds it.</param>
    /// <param name="source">The minutes that the text was copied from; null for none.</param>
    /// <param name="externalId">The salted id of a mirrored post; null for other updates.</param>
    public Decision<UpdateEvent> CreateDraft(
        UpdateViewer viewer,
        UpdateDraft draft,
        ContentHashes hashes,
        UpdateContext context,
        DateTimeOffset now,
        Provenance? source = null,
        StoredText? externalId = null
    )
    {
        var refusal = CheckIdIsUnused(viewer)
            ?? CheckEditorAndBackdating(viewer.By, draft)
            ?? CheckOwnerCanPublish(draft, context)
            ?? CheckNewContent(draft, hashes, now)
            ?? CheckReferences(viewer.By, context)
            ?? CheckScheduledTime(draft, now)
            ?? context.IdentityNumberRefusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var firstPublished = draft.FirstPublished?.ToUniversalTime();
        bool? ofMember = context.IsOwnedByMember ? true : null;
        UpdateDrafted drafted = new(draft.Owner, hashes, firstPublished, now, source, OfMember: ofMember);
        ImmutableArray<UpdateEvent> events =
        [
            drafted,
            .. InvitationEvents(draft.Invite, draft.InviteMembers),
            .. RequestedPublicationEvents(draft, drafted),
            .. RecordExternalIdIfGiven(externalId?.Hash).Events,
        ];

        var decision = Decision.Of(events).Storing(context.DraftTexts).Storing(externalId);

        // Only an editor of a picture's owner may change its alternative text, and the text must be within its limit.
        decision = context.AltTextChanges.ValidateAndAddToDecision(decision, now);

        // Neither the owner nor an invited centre may have closed down.
        return decision.RefuseIfCentreClosed(context.ClosedCentres, CentresJoiningWith);
    }

    public static Refusal? CheckPublishingScope(Caller by, UpdateDraft draft) =>
        draft.Publish && !by.MayPublishUpdates() ? UpdateRefusals.PublishOutOfScope : null;

    /// <param name="original">The update to copy, as the caller sees it.</param>
    public static Refusal? CheckCanCopyOriginal(Outcome<UpdateView> original, UpdateDraft copy)
    {
        if (!original.Succeeded)
        {
            return original.Refusal;
        }

        return original.Value.Owner == copy.Owner ? null : UpdateRefusals.NotTheOwner;
    }

    /// <summary>Only a caller who can see the existing update learns that it exists.</summary>
    private Refusal? CheckIdIsUnused(UpdateViewer viewer) =>
        State == UpdateState.Unknown ? null : CheckVisible(viewer) ?? UpdateRefusals.Exists;

    private static Refusal? CheckEditorAndBackdating(Caller by, UpdateDraft draft)
    {
        if (!by.MayEditFor(draft.Owner))
        {
            return by.Organisation == draft.Owner ? CommonRefusals.NotAnEditor : UpdateRefusals.NotTheOwner;
        }

        var isBackdated = draft.FirstPublished is not null;
        return isBackdated && !by.IsOperator ? UpdateRefusals.BackdatingNotAllowed : null;
    }

    private static Refusal? CheckOwnerCanPublish(UpdateDraft draft, UpdateContext context)
    {
        if (context.NonCentres.Contains(draft.Owner))
        {
            return UpdateRefusals.OwnerCannotPublish;
        }

        // A member organisation publishes only within networks.
        if (context.IsOwnedByMember && draft.Content.Networks.IsEmpty)
        {
            return UpdateRefusals.OwnerCannotPublish;
        }

        var invitesOwner = draft.Invite.Contains(draft.Owner) || draft.InviteMembers.Contains(draft.Owner);
        return invitesOwner ? UpdateRefusals.OwnerInvited : null;
    }

    private Refusal? CheckNewContent(UpdateDraft draft, ContentHashes hashes, DateTimeOffset now) =>
        UpdateContentRules.Check(draft.Content, draft.RequiresBody)
        ?? CheckLengths(draft.Content)
        ?? CheckOriginalDate(hashes, now)
        ?? CheckMembersOnlyHasNetwork(hashes);

    /// <summary>The limits are declared on the fields of <see cref="UpdateContent"/>.</summary>
    private static Refusal? CheckLengths(UpdateContent content) => UpdateContentFields.All.Check(content);

    /// <summary>Checks that everything named exists, and that the owner may post in the networks.</summary>
    private static Refusal? CheckReferences(Caller by, UpdateContext context) =>
        context switch
        {
            { NonCentres.IsEmpty: false } => UpdateRefusals.NotCentres(string.Join(", ", context.NonCentres)),
            { UnknownNetworks.IsEmpty: false } => UpdateRefusals.UnknownNetworks(
                string.Join(", ", context.UnknownNetworks)
            ),
            { InvitesNonMember: true } => MemberRefusals.NotInvitable,
            { IsRequestedPictureMissing: true } => UpdateRefusals.NoSuchPicture,
            { IsRequestedFileMissing: true } => UpdateRefusals.NoSuchFile,

            // Operators may import updates of networks that have ended, and of former members.
            _ when by.IsOperator => null,
            { ClosedNetworks.IsEmpty: false } => UpdateRefusals.NetworkClosed(
                string.Join(", ", context.ClosedNetworks)
            ),
            { NetworksOwnerHasNotJoined.IsEmpty: false } => UpdateRefusals.NotAMember(
                string.Join(", ", context.NetworksOwnerHasNotJoined)
            ),
            { IsOwnedByMember: true, HasCentresOnlyNetwork: true } => NetworkRefusals.CentresOnly,
            _ => null,
        };

    /// <summary>The time must be valid in Norway, and lie in the future.</summary>
    private static Refusal? CheckScheduledTime(UpdateDraft draft, DateTimeOffset now) =>
        draft.PublishAt is { } moment ? ResolveFutureTime(moment, now).Refusal : null;

    private static ImmutableArray<UpdateEvent> RequestedPublicationEvents(UpdateDraft draft, UpdateDrafted drafted) =>
        draft switch
        {
            { PublishAt: { } moment } => [new PublicationScheduled(ResolveFutureTime(moment, drafted.At).Time)],
            { Publish: true } => [CreatePublishedEvent(drafted.Said, drafted.FirstPublished, drafted.At)],
            _ => [],
        };
}
