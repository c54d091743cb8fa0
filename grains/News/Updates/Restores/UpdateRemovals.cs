using System.Globalization;
using NetworkBackend.Networks;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>
/// Withdrawn updates, deleted and unscheduled drafts, ended consents, and networks that an update has left.
/// </summary>
internal sealed class UpdateRemovals : IRemovals<Update, UpdateEvent>
{
    public const string WithdrawnAtSource = "withdrawn-at-source";
    public const string LinkErased = "link-erased";

    private const string Withdrawn = "withdrawn";
    private const string Deleted = "deleted";
    private const string Unscheduled = "unscheduled";
    private const string ConsentEnded = "consent-ended";
    private const string CoPublisherRemoved = "co-publisher-removed";
    private const string InvitationEnded = "invitation-ended";
    private const string NetworkRemoved = "network-removed";
    private const string TakenOver = "mirroring-ended";
    private const string Delayed = "delayed";
    private const string MembersOnly = "members-only";
    private const string PasswordSet = "password-set";
    private const string OriginalRemoved = "original-removed";
    private const string SourceTextErased = "source-text-erased";
    private const string OriginalChanged = "original-changed";
    private const string PictureHidden = "picture-hidden";

    /// <summary>The steps by which staff take a whole update away.</summary>
    public static ImmutableArray<string> WithdrawalAndDeletionSteps { get; } = [Withdrawn, Deleted];

    public IEnumerable<Removal> RemovalsIn(Transition<Update, UpdateEvent> transition)
    {
        // The server changes an announcement when its activity changes, and does so again when that change is repeated.
        if (transition.By == Caller.System)
        {
            return [];
        }

        var before = transition.Before;
        var after = transition.After;

        // An invitation that was taken back, and then repeated, must not return as a no.
        var stillAsked = before.CoPublisherConsents.AcceptedOrInvitedIds.Intersect(
            after.CoPublisherConsents.Select(it => it.Id)
        );
        return
        [
            .. Removal.ForLostSubjects(RemovedNetworks.Step, after.RemovedFromNetworks, before.RemovedFromNetworks),
            .. Removal.ForFlagChange(Withdrawn, before.IsPermanentlyWithdrawn, after.IsPermanentlyWithdrawn),
            .. Removal.ForFlagChange(WithdrawnAtSource, before.IsWithdrawnAtSource, after.IsWithdrawnAtSource),
            .. Removal.ForFlagChange(Deleted, before.State == UpdateState.Deleted, after.State == UpdateState.Deleted),
            .. Removal.ForListChange(
                InvitationEnded,
                before.CoPublisherConsents.Select(it => it.Id),
                after.CoPublisherConsents.Select(it => it.Id)
            ),
            .. Removal.ForLostSubjects(
                ConsentEnded,
                stillAsked.Union(before.ConsentingCentres),
                after.CoPublisherConsents.AcceptedOrInvitedIds
            ),
            .. Removal.RemovalsAndReversalsBetween(RemovalsOfCoPublishers(before), RemovalsOfCoPublishers(after)),
            .. Removal.ForRegainedSubjects(ConsentEnded, before.AcceptedCentres, after.AcceptedCentres),
            .. Removal.ForListChange(NetworkRemoved, before.Hashes.Networks, after.Hashes.Networks),
            .. after.State == UpdateState.Published
                ? []
                : Removal.ForFlagChange(Unscheduled, before.PublishAt is null, after.PublishAt is null),
            .. Removal.ForFlagChange(TakenOver, IsTakenOverByStaff(before), IsTakenOverByStaff(after)),
            .. Removal.RemovalsAndReversalsBetween(
                RemovalsForScheduledPublication(before),
                RemovalsForScheduledPublication(after)
            ),
            .. Removal.ForFlagChange(MembersOnly, before.IsForMembers, after.IsForMembers),
            .. Removal.ForFlagChange(PasswordSet, before.AwaitsPasswordRemoval, after.AwaitsPasswordRemoval),
            .. Removal.ForFlagChange(OriginalRemoved, before.AwaitsRepublication, after.AwaitsRepublication),
            .. Removal.ForFlagChange(LinkErased, before.IsLinkErased, after.IsLinkErased),
            .. RemovalsForHiding(before, after),
            .. Removal.ForFlagChange(SourceTextErased, before.IsSourceTextErased, after.IsSourceTextErased),
            .. Removal.RemovalsAndReversalsBetween(RemovalsForHiddenPictures(before), RemovalsForHiddenPictures(after)),
        ];
    }

    public Decision<UpdateEvent> DecideRepeatedRemoval(Update state, Removal removal, RemovalContext context) =>
        removal.ActionCode switch
        {
            LinkErased when state.State != UpdateState.Unknown => EraseLink(state, new UpdateId(context.ResourceId)),
            _ when state.IsPermanentlyWithdrawn => Decision.AlreadySo,
            Withdrawn => new UpdateWithdrawn(ReasonFor(removal).Hash, context.Now),

            // The backup can be older than the mirror's takeover, so neither step asks for an external id.
            WithdrawnAtSource
                when state.State is not (UpdateState.Unknown or UpdateState.Withdrawn or UpdateState.Deleted) =>
                new UpdateWithdrawn(ReasonFor(removal).Hash, context.Now, AtSource: true),
            TakenOver when state is { State: not UpdateState.Unknown, Following.IsEditedByStaff: false } =>
                new FollowingChanged(IsTakenOver: true),
            OriginalChanged when state.ComparisonNumber < ComparisonNumberOf(removal) => state.HideForComparison(
                context.Now
            ),
            PasswordSet => state.WithdrawForPassword(ReasonFor(removal).Hash, context.Now),
            OriginalRemoved => state.WithdrawForAbsence(ReasonFor(removal).Hash, context.Now),

            // The erasures are repeated first. A text that escaped them came from a poll after the server went back.
            SourceTextErased when state.HasUnerasedSourceText => WithdrawAndTellStaff(
                state,
                ReasonFor(removal),
                context
            ),
            PictureHidden => state.HideImportedPicture(new(removal.AffectedIdsOrDates), context.Now),
            Deleted => state.DeleteDraft(state.SystemEditor, context.Now),
            Unscheduled => state.Unschedule(state.SystemEditor),
            Delayed when state.PublishAt < removal.TimeInSubjectPart(0) => new PublicationScheduled(
                removal.TimeInSubjectPart(0)
            ),

            // Only a draft can change its audience. Its networks may be lost, so it waits for staff.
            MembersOnly when !state.IsForMembers => state.Unschedule(state.SystemEditor),
            InvitationEnded
                when state.CoPublisherConsents.ConsentOf(new OrganisationId(removal.AffectedIdsOrDates)) is not null =>
                new InvitationTakenBack(new OrganisationId(removal.AffectedIdsOrDates)),
            ConsentEnded => EndConsent(state, new OrganisationId(removal.AffectedIdsOrDates)),
            CoPublisherRemoved => state.DecideRemovalOf(new OrganisationId(removal.AffectedIdsOrDates)),
            RemovedNetworks.Step => new UpdateNetworkRemoved(new(removal.AffectedIdsOrDates), CommentHash: null),
            NetworkRemoved => LeaveNetwork(state, new NetworkId(removal.AffectedIdsOrDates), context.Now),
            _ => Decision.AlreadySo,
        };

    /// <summary>Only the reasons that staff wrote are lost.</summary>
    public StoredText ReasonFor(Removal removal) =>
        removal.ActionCode switch
        {
            WithdrawnAtSource or OriginalRemoved => StoredTextFactory.FromBody(WithdrawalReasons.AtSource),
            OriginalChanged => Update.ComparisonReason,
            PasswordSet => StoredTextFactory.FromBody(WithdrawalReasons.Password),
            SourceTextErased => StoredTextFactory.FromBody(WithdrawalReasons.ErasedWordsReturned),
            _ => RemovalContext.PlaceholderReason,
        };

    public OrganisationId? OrganisationThatMustRewrite(Update state, ImmutableArray<string> hashes, string id)
    {
        string?[] shown =
        [
            state.Hashes.Attached,
            .. state.Hashes.Texts.Select(it => it.Hash),
            .. state.Hashes.CaptionHashes(),
        ];
        return shown.Intersect(hashes).Any() ? state.Owner : null;
    }

    private static bool IsTakenOverByStaff(Update update) =>
        update.Mirror is { IsLocked: true } || (update.HasSender && update.Following.IsEditedByStaff);

    /// <summary>Never reversed, because a restore also loses the correction with which staff showed it again.</summary>
    private static Removal[] RemovalsForHiding(Update before, Update after) =>
        after.ComparisonNumber > before.ComparisonNumber
            ? [new(OriginalChanged, after.ComparisonNumber.ToString(CultureInfo.InvariantCulture))]
            : [];

    private static int ComparisonNumberOf(Removal removal) =>
        int.Parse(removal.AffectedIdsOrDates, CultureInfo.InvariantCulture);

    /// <summary>The texts with the link are erased again before this step.</summary>
    private static Decision<UpdateEvent> EraseLink(Update update, UpdateId id)
    {
        if (update.IsLinkErased)
        {
            return Decision.AlreadySo;
        }

        Decision<UpdateEvent> erasure = new OriginalLinkErased(update.Hashes.Attached);
        return erasure.Writing(OriginalLinks.DeleteRedirectsStatement(id));
    }

    private static IEnumerable<Removal> RemovalsOfCoPublishers(Update update) =>
        update.CoPublisherConsents.Where(it => it.IsRemoved).Select(it => new Removal(CoPublisherRemoved, it.Id.Value));

    private static IEnumerable<Removal> RemovalsForHiddenPictures(Update update) =>
        update.HiddenImportedPictures().Select(it => new Removal(PictureHidden, it.Value));

    private static Removal[] RemovalsForScheduledPublication(Update update) =>
        update.PublishAt is { } time ? [new(Delayed, $"{time.ToUnixTimeSeconds()}")] : [];

    /// <summary>The text stays stored, because only a person can tell whether it has the erased words.</summary>
    private static Decision<UpdateEvent> WithdrawAndTellStaff(Update update, StoredText reason, RemovalContext context)
    {
        Decision<UpdateEvent> withdrawal = new UpdateWithdrawn(reason.Hash, context.Now) { ForErasedWords = true };
        var task = RemovalRows.StaffTaskStatement(
            update.Owner,
            RestoreTaskTypes.ErasedWords,
            context.Stream,
            detail: ""
        );
        return withdrawal.Writing(task);
    }

    private static Decision<UpdateEvent> EndConsent(Update update, OrganisationId party) =>
        update.CoPublisherConsents.ConsentOf(party) switch
        {
            ConsentState.Accepted => new ConsentGiven(party, ConsentState.Withdrawn),
            ConsentState.Invited => new ConsentGiven(party, ConsentState.Declined),
            _ => Decision.AlreadySo,
        };

    private static Decision<UpdateEvent> LeaveNetwork(Update update, NetworkId network, DateTimeOffset now)
    {
        if (!update.Hashes.Networks.Contains(network))
        {
            return Decision.AlreadySo;
        }

        var contentHashes = update.Hashes with { Networks = update.Hashes.Networks.Remove(network) };
        return update.CreateContentEvent(contentHashes, now);
    }
}
