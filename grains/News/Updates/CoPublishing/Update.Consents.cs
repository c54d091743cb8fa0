using System.Text.Json.Serialization;
using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Updates;

/// <summary>The text that a centre wrote with its answer.</summary>
/// <remarks>
/// The reason for removing a network is kept under the owner's id, so that it is erased in the same ways.
/// </remarks>
internal sealed record AnswerComment(OrganisationId Centre, string Hash, NetworkId? Removed = null);

/// <summary>
/// Invitations to co-publish, and their answers. No centre's name stands under new content that it did not accept.
/// </summary>
internal sealed partial record Update
{
    /// <summary>The answers that the owner has not read, oldest first.</summary>
    [JsonIgnore]
    public ImmutableArray<TaskEvent> UnreadAnswers =>
        [
            .. CentresWithUnreadAnswer
                .Select(it => new TaskEvent(KindOfAnswer(it), it, AnswerNumbers.GetValueOrDefault(it.Value)))
                .OrderBy(it => it.Number),
        ];

    /// <summary>The centres that co-publish the update, without the owner.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> AcceptedCentres => CoPublisherConsents.AcceptedIds;

    /// <summary>The co-publishers, and the centres that accepted earlier content and are being asked again.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> ConsentingCentres =>
        CoPublisherConsents.Where(it => it.Consent == ConsentState.Accepted || it.IsAskedAgain).Select(it => it.Id);

    /// <summary>True if another centre co-publishes the update or is invited to.</summary>
    [JsonIgnore]
    public bool IsJoint => CoPublisherConsents.AcceptedOrInvitedIds.Any();

    /// <summary>
    /// The centres that have something to read: the owner about answers, co-publishers about corrections, erasures,
    /// their removal and the withdrawal.
    /// </summary>
    [JsonIgnore]
    public ImmutableArray<OrganisationId> CentresWithUnreadChanges
    {
        get
        {
            if (State == UpdateState.Withdrawn)
            {
                return WithdrawalUnreadBy.AddRange(ErasureNotices.UnreadBy);
            }

            if (State is not (UpdateState.Inviting or UpdateState.Published))
            {
                return [];
            }

            var corrections = OutdatedConsents.Where(it => !it.IsRead && AcceptedCentres.Contains(it.Centre));
            var coPublishers = corrections
                .Select(it => it.Centre)
                .Union(ErasureNotices.UnreadBy)
                .Union(RemovalUnreadBy);
            return CentresWithUnreadAnswer.IsEmpty ? [.. coPublishers] : [.. coPublishers.Prepend(Owner).Distinct()];
        }
    }

    /// <summary>Accepts or declines an invitation, withdraws a consent, or comments.</summary>
    public Decision<UpdateEvent> AnswerInvitation(
        UpdateViewer viewer,
        InvitationAnswer answer,
        ConsentContext context,
        DateTimeOffset now
    )
    {
        var centre = answer.Centre;
        var read = context.ReadWritingNumber;
        var before = CoPublisherConsents.FirstOrDefault(it => it.Id == centre);
        var refusal = CheckVisible(viewer)
            ?? CheckEditorOf(viewer, centre)
            ?? CheckAnswer(answer, before, read)
            ?? InvitationAnswerFields.Comment.Check(answer.Comment);
        if (refusal is not null)
        {
            return refusal;
        }

        var isRepeated = (before!.Consent, answer.Answer) switch
        {
            // Accepting again confirms a correction.
            (ConsentState.Accepted, ConsentAnswer.Accept) => !HasUnconfirmedCorrection(centre, read ?? WriteCount),
            (ConsentState.Declined, ConsentAnswer.Decline) => true,
            (ConsentState.Withdrawn, ConsentAnswer.Withdraw) => true,
            (_, ConsentAnswer.Comment) => true,
            _ => false,
        };
        if (isRepeated && context.Comment is null)
        {
            return Decision.AlreadySo;
        }

        Decision<UpdateEvent> decision = CreateConsentEvent(viewer, answer, before, context);
        decision = decision.RefuseIfCentreClosed(context.AnsweringCentreIfClosedDown, CentresJoiningWith);
        return WithReplacedCommentsErased(decision.Storing(context.Comment), now);
    }

    private Refusal? CheckAnswer(InvitationAnswer answer, CentreConsent? before, int? read)
    {
        // A mirrored post can return, and must not bring back the name of a centre that has said no meanwhile.
        var leavesBeforeReturn = (IsWithdrawnAtSource || AwaitsComparison) && answer.Answer != ConsentAnswer.Accept;
        return (before?.Consent, answer.Answer) switch
        {
            _ when answer.Centre == Owner => UpdateRefusals.OwnerStands,
            (null, _) => UpdateRefusals.NotInvited,
            _ when State == UpdateState.Withdrawn && !leavesBeforeReturn => UpdateRefusals.IsWithdrawn,
            _ when State == UpdateState.Merged => UpdateRefusals.IsMerged,
            _ when before is { IsRemoved: true } => UpdateRefusals.WasRemoved,
            (_, ConsentAnswer.Accept) when read < LastNewContentNumber => UpdateRefusals.HasNewContent,
            (not ConsentState.Accepted, ConsentAnswer.Comment) => UpdateRefusals.HasNotAccepted,
            (ConsentState.Accepted, ConsentAnswer.Decline) => UpdateRefusals.HasAccepted,
            (ConsentState.Invited or ConsentState.Declined, ConsentAnswer.Withdraw) when !before!.IsAskedAgain =>
                UpdateRefusals.HasNotAccepted,
            _ => null,
        };
    }

    private TaskEventKind KindOfAnswer(OrganisationId centre)
    {
        var isNo = CoPublisherConsents.ConsentOf(centre) is ConsentState.Declined or ConsentState.Withdrawn;
        var hasComment = AnswerComments.Any(it => it.Centre == centre);
        return (isNo, hasComment) switch
        {
            (true, true) when IsPublishedOrScheduled => TaskEventKind.Objected,
            (true, _) => TaskEventKind.Declined,
            (false, true) => TaskEventKind.Commented,
            _ => TaskEventKind.Accepted,
        };
    }

    private bool HasUnconfirmedCorrection(OrganisationId centre, int read) =>
        OutdatedConsents.Any(it => it.Centre == centre && it.Writing < read);

    private ConsentGiven CreateConsentEvent(
        UpdateViewer viewer,
        InvitationAnswer answer,
        CentreConsent before,
        ConsentContext context
    )
    {
        var consent = answer.Answer switch
        {
            ConsentAnswer.Accept or ConsentAnswer.Comment => ConsentState.Accepted,
            ConsentAnswer.Decline => ConsentState.Declined,
            _ => ConsentState.Withdrawn,
        };

        // A comment confirms no correction.
        var writing =
            answer.Answer == ConsentAnswer.Comment ? LastConsentOf(answer.Centre).Writing : context.ReadWritingNumber;
        var acceptsEarlierText = consent == ConsentState.Accepted && writing < LastChangeNumber;

        // An operator answers for the centres of an activity, who agreed to organise it. The owner need not be
        // notified.
        var isNews = !viewer.By.IsOperator && (consent != before.Consent || context.Comment is not null);
        return new(
            answer.Centre,
            consent,
            Writing: acceptsEarlierText ? writing : null,
            context.Comment?.Hash,
            IsNews: isNews ? true : null
        );
    }

    /// <summary>
    /// The centres that begin or join something with an event. One that has accepted can confirm a correction.
    /// </summary>
    public IEnumerable<OrganisationId> CentresJoiningWith(UpdateEvent change) =>
        change switch
        {
            UpdateDrafted drafted => [drafted.Owner],
            CentresInvited invited => invited.Centres,
            ConsentGiven { Consent: ConsentState.Accepted } given when !AcceptedCentres.Contains(given.Centre) =>
            [
                given.Centre,
            ],
            UpdatePublished or UpdateReinstated or PublicationScheduled => [Owner],
            _ => [],
        };

    /// <summary>Invites those who declined an earlier text once more, as part of a change.</summary>
    public Decision<UpdateEvent> ReinviteDeclined(UpdateViewer viewer, ImmutableArray<OrganisationId> organisations)
    {
        ImmutableArray<OrganisationId> askedIds = [.. organisations.Except(CoPublisherConsents.AcceptedOrInvitedIds)];
        var members = askedIds.RemoveRange(CoPublisherConsents.Where(it => !it.IsMember).Select(it => it.Id));
        return CheckEditorOfOwner(viewer) switch
        {
            { } refusal => refusal,
            _ when askedIds.IsEmpty => Decision.AlreadySo,
            _ when IsPublishedOrScheduled && !viewer.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            _ when askedIds.Except(DeclinedEarlierText).Any() => UpdateRefusals.CannotAskAgain,
            _ => InvitationEvents(askedIds.RemoveRange(members), members).ToImmutableArray(),
        };
    }

    public Decision<UpdateEvent> RevokeInvitation(UpdateViewer viewer, OrganisationId centre, DateTimeOffset now) =>
        (CheckEditorOfOwner(viewer), State, CoPublisherConsents.ConsentOf(centre)) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, UpdateState.Withdrawn, _) => UpdateRefusals.IsWithdrawn,
            (_, _, null) => Decision.AlreadySo,
            (_, _, ConsentState.Invited) => WithReplacedCommentsErased(new InvitationTakenBack(centre), now),
            _ => UpdateRefusals.HasAnswered,
        };

    /// <param name="closed">The centre, if it has closed down.</param>
    public Decision<UpdateEvent> ReinviteCoPublisher(
        UpdateViewer viewer,
        OrganisationId centre,
        ImmutableArray<OrganisationId> closed
    )
    {
        Decision<UpdateEvent> decision = CoPublisherConsents.FirstOrDefault(it => it.Id == centre) switch
        {
            _ when CheckCanChangeCoPublisher(viewer, centre) is { } refusal => refusal,
            null => UpdateRefusals.NotAsked,
            { Consent: ConsentState.Invited or ConsentState.Accepted } => Decision.AlreadySo,
            var former => new CentresInvited([centre], AreMembers: former.IsMember ? true : null),
        };
        return decision.RefuseIfCentreClosed(closed, CentresJoiningWith);
    }

    public Decision<UpdateEvent> RemoveCoPublisher(UpdateViewer viewer, OrganisationId centre, DateTimeOffset now) =>
        CheckCanChangeCoPublisher(viewer, centre) is { } refusal
            ? refusal
            : WithReplacedCommentsErased(DecideRemovalOf(centre), now);

    /// <summary>A removal is a withdrawn consent that the centre cannot give again by itself.</summary>
    public Decision<UpdateEvent> DecideRemovalOf(OrganisationId centre) =>
        CoPublisherConsents.FirstOrDefault(it => it.Id == centre) switch
        {
            null or { IsRemoved: true } => Decision.AlreadySo,
            { Consent: ConsentState.Invited or ConsentState.Declined, IsAskedAgain: false } => new InvitationTakenBack(
                centre
            ),
            _ => new ConsentGiven(centre, ConsentState.Withdrawn) { IsRemoval = true },
        };

    public Decision<UpdateEvent> MarkNoticesAsRead(UpdateViewer viewer, OrganisationId centre)
    {
        var refusal = CheckVisible(viewer) ?? CheckEditorOf(viewer, centre);
        if (refusal is not null)
        {
            return refusal;
        }

        var hasUnread = CentresWithUnreadChanges.Contains(centre) || (centre == Owner && HasUnreadNetworkRemoval);
        return hasUnread ? new AnswersRead(centre) : Decision.AlreadySo;
    }

    /// <param name="centre">The centre that wrote them; null for all.</param>
    /// <param name="hashes">The hashes of all that it ever wrote, without those that are erased already.</param>
    public Decision<UpdateEvent> RedactComments(
        UpdateViewer viewer,
        OrganisationId? centre,
        ImmutableArray<string> hashes,
        DateTimeOffset now
    )
    {
        var erasesOwnComments = centre is { } author && viewer.By.MayEditFor(author);
        var refusal = erasesOwnComments ? CheckVisible(viewer) : CheckEditorOfOwner(viewer);
        if (refusal is not null)
        {
            return refusal;
        }

        var comments = AnswerComments.Where(it => centre is null || it.Centre == centre);
        if (comments.Any(it => !hashes.Contains(it.Hash)))
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        return EraseComments(hashes, now);
    }

    /// <summary>Erases what centres wrote with their answers, or networks with a removal.</summary>
    public static Decision<UpdateEvent> EraseComments(ImmutableArray<string> hashes, DateTimeOffset now) =>
        hashes.IsEmpty
            ? Decision.AlreadySo
            : Decision.Of<UpdateEvent>(TextsRedacted.ForComments(hashes, now)).Erasing(hashes);

    /// <summary>True if the caller may compare the content with the one that this centre answered.</summary>
    public bool ShowsChangesSinceAnswer(Caller by, OrganisationId centre) =>
        by.MayReadFor(centre) && State != UpdateState.Withdrawn;

    /// <summary>No page shows a replaced comment, so nobody could find or erase it later.</summary>
    private Decision<UpdateEvent> WithReplacedCommentsErased(Decision<UpdateEvent> decision, DateTimeOffset now)
    {
        var replaced = AnswerComments.Except(With(decision.Events).AnswerComments);
        var erasure = EraseComments([.. replaced.Select(it => it.Hash)], now);
        return decision.Then(_ => erasure) with { EventsWhoseWordsAreKept = decision.Events };
    }

    private Refusal? CheckCanChangeCoPublisher(UpdateViewer viewer, OrganisationId centre) =>
        CheckEditorOfOwner(viewer) switch
        {
            { } refusal => refusal,
            _ when centre == Owner => UpdateRefusals.OwnerStands,
            _ when State == UpdateState.Withdrawn => UpdateRefusals.IsWithdrawn,
            _ when IsPublishedOrScheduled && !viewer.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            _ => null,
        };

    private static Refusal? CheckEditorOf(UpdateViewer viewer, OrganisationId centre)
    {
        if (viewer.By.Organisation != centre && !viewer.By.IsOperator)
        {
            return UpdateRefusals.NotYourCentre;
        }

        return viewer.By.MayEditFor(centre) ? null : CommonRefusals.NotAnEditor;
    }

    /// <summary>The update with other content, and what that means for those who accepted the previous one.</summary>
    private Update WithContent(ContentHashes hashes, UpdateChangeKind? kind)
    {
        var writtenUpdate = this with
        {
            Hashes = hashes,
            WriteCount = WriteCount + 1,
            HadFiles = HadFiles || !hashes.AllFiles.IsEmpty,
        };
        if (kind == UpdateChangeKind.Automatic || hashes.HasSameVisibleContent(Hashes))
        {
            return writtenUpdate;
        }

        var isNew = kind == UpdateChangeKind.NewContent;
        return writtenUpdate with
        {
            LastChangeNumber = writtenUpdate.WriteCount,
            DeclinedEarlierText =
            [
                .. CoPublisherConsents.Select(it => it.Id).Except(CoPublisherConsents.AcceptedOrInvitedIds),
            ],
            LastNewContentNumber = isNew ? writtenUpdate.WriteCount : LastNewContentNumber,
            OutdatedConsents = [.. ConsentingCentres.Select(it => LastConsentOf(it) with { IsRead = false })],
            CoPublisherConsents = isNew ? [.. CoPublisherConsents.Select(ReinviteIfAccepted)] : CoPublisherConsents,
        };
    }

    private OutdatedConsent LastConsentOf(OrganisationId centre) =>
        OutdatedConsents.FirstOrDefault(it => it.Centre == centre) ?? new(centre, Revision) { Writing = WriteCount };

    private static CentreConsent ReinviteIfAccepted(CentreConsent centre) =>
        centre.Consent switch
        {
            ConsentState.Accepted => centre with { Consent = ConsentState.Invited, IsAskedAgain = true },
            _ => centre,
        };

    private Update With(ConsentGiven given) =>
        this with
        {
            CoPublisherConsents = CoPublisherConsents.WithAnswer(given.Centre, given.Consent),
            DeclinedEarlierText = DeclinedEarlierText.Remove(given.Centre),
            RemovalUnreadBy = RemovalUnreadBy.Remove(given.Centre),
            OutdatedConsents =
            [
                .. OutdatedConsents.Where(other => other.Centre != given.Centre),
                .. OutdatedConsentsFrom(given),
            ],
            CentresWithUnreadAnswer =
                given.IsNews is true && !CentresWithUnreadAnswer.Contains(given.Centre)
                    ? CentresWithUnreadAnswer.Add(given.Centre)
                    : CentresWithUnreadAnswer,
            AnswerNumbers = given.IsNews is true ? AnswerNumbersWithNextFor(given.Centre) : AnswerNumbers,
            AnswerComments =
            [
                .. AnswerComments.Where(other => other.Centre != given.Centre),
                .. given.CommentHash is { } hash ? new AnswerComment[] { new(given.Centre, hash) } : [],
            ],
        };

    private Update WithRemovalOf(OrganisationId centre) =>
        this with
        {
            CoPublisherConsents = CoPublisherConsents.WithRemoved(centre),
            CentresWithUnreadAnswer = CentresWithUnreadAnswer.Remove(centre),
            RemovalUnreadBy = RemovalUnreadBy.Add(centre),
        };

    private ImmutableSortedDictionary<string, int> AnswerNumbersWithNextFor(OrganisationId centre) =>
        AnswerNumbers.SetItem(centre.Value, AnswerNumbers.Values.DefaultIfEmpty().Max() + 1);

    /// <summary>
    /// Each text since the publication has a revision of its own; those before it are all in the first one.
    /// </summary>
    private IEnumerable<OutdatedConsent> OutdatedConsentsFrom(ConsentGiven given) =>
        given.Writing is { } writing
            ? [new(given.Centre, Math.Max(1, Revision - (WriteCount - writing))) { Writing = writing }]
            : [];

    private Update With(InvitationTakenBack takenBack)
    {
        var others = CoPublisherConsents.RemoveAll(other => other.Id == takenBack.Centre);
        return this with
        {
            State = State == UpdateState.Inviting && others.IsEmpty ? UpdateState.Draft : State,
            CoPublisherConsents = others,
            OutdatedConsents = OutdatedConsents.RemoveAll(other => other.Centre == takenBack.Centre),
            CentresWithUnreadAnswer = CentresWithUnreadAnswer.Remove(takenBack.Centre),
            RemovalUnreadBy = RemovalUnreadBy.Remove(takenBack.Centre),
            AnswerComments = AnswerComments.RemoveAll(other => other.Centre == takenBack.Centre),
        };
    }

    private Update With(AnswersRead read)
    {
        if (read.Centre == Owner)
        {
            return this with { CentresWithUnreadAnswer = [], HasUnreadNetworkRemoval = false };
        }

        var unconfirmed = OutdatedConsents.Select(it => it.Centre == read.Centre ? it with { IsRead = true } : it);
        return this with
        {
            OutdatedConsents = [.. unconfirmed],
            WithdrawalUnreadBy = WithdrawalUnreadBy.Remove(read.Centre),
            RemovalUnreadBy = RemovalUnreadBy.Remove(read.Centre),
        };
    }
}
