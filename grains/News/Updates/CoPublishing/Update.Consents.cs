using System.Text.Json.Serialization;
using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Waiting;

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
            .. Answered
                .Select(it => new TaskEvent(KindOfAnswer(it), it, AnswerNumbers.GetValueOrDefault(it.Value)))
                .OrderBy(it => it.Number),
        ];

    /// <summary>The centres that co-publish the update, without the owner.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> AcceptedCentres => Others.AcceptedIds;

    /// <summary>The co-publishers, and the centres that accepted earlier content and are being asked again.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> ConsentingCentres =>
        Others.Where(it => it.Consent == ConsentState.Accepted || it.IsAskedAgain).Select(it => it.Id);

    /// <summary>True if another centre co-publishes the update or is invited to.</summary>
    [JsonIgnore]
    public bool IsJoint => Others.AcceptedOrInvitedIds.Any();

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

            var corrections = Unconfirmed.Where(it => !it.IsRead && AcceptedCentres.Contains(it.Centre));
            var coPublishers = corrections
                .Select(it => it.Centre)
                .Union(ErasureNotices.UnreadBy)
                .Union(UnawareOfRemoval);
            return Answered.IsEmpty ? [.. coPublishers] : [.. coPublishers.Prepend(Owner).Distinct()];
        }
    }

    /// <summary>Accepts or declines an invitation, or withdraws a consent.</summary>
    public Decision<UpdateEvent> Answer(UpdateViewer viewer, InvitationAnswer answer, ConsentContext context)
    {
        var centre = answer.Centre;
        var read = context.ReadWritingNumber;
        var before = Others.FirstOrDefault(it => it.Id == centre);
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
            (ConsentState.Accepted, ConsentAnswer.Accept) => !HasUnconfirmedCorrection(centre, read ?? Writings),
            (ConsentState.Declined, ConsentAnswer.Decline) => true,
            (ConsentState.Withdrawn, ConsentAnswer.Withdraw) => true,
            _ => false,
        };
        if (isRepeated && context.CommentHash is null)
        {
            return Decision.AlreadySo;
        }

        Decision<UpdateEvent> decision = CreateConsentEvent(viewer, answer, before, context);
        return decision.RefuseIfCentreClosed(context.AnsweringCentreIfClosedDown, CentresJoiningWith);
    }

    private Refusal? CheckAnswer(InvitationAnswer answer, CentreConsent? before, int? read)
    {
        // A mirrored post can return, and must not bring back the name of a centre that has said no meanwhile.
        var leavesBeforeReturn = IsWithdrawnAtSource && answer.Answer != ConsentAnswer.Accept;
        return (before?.Consent, answer.Answer) switch
        {
            _ when answer.Centre == Owner => UpdateRefusals.OwnerStands,
            (null, _) => UpdateRefusals.NotInvited,
            _ when State == UpdateState.Withdrawn && !leavesBeforeReturn => UpdateRefusals.IsWithdrawn,
            _ when State == UpdateState.Merged => UpdateRefusals.IsMerged,
            _ when before is { IsRemoved: true } => UpdateRefusals.WasRemoved,
            (_, ConsentAnswer.Accept) when read < LastNewContent => UpdateRefusals.HasNewContent,
            (ConsentState.Accepted, ConsentAnswer.Decline) => UpdateRefusals.HasAccepted,
            (ConsentState.Invited or ConsentState.Declined, ConsentAnswer.Withdraw) when !before!.IsAskedAgain =>
                UpdateRefusals.HasNotAccepted,
            _ => null,
        };
    }

    private TaskEventKind KindOfAnswer(OrganisationId centre)
    {
        var isNo = Others.ConsentOf(centre) is ConsentState.Declined or ConsentState.Withdrawn;
        var hasComment = Comments.Any(it => it.Centre == centre);
        return (isNo, hasComment) switch
        {
            (true, true) when IsPublishedOrScheduled => TaskEventKind.Objected,
            (true, _) => TaskEventKind.Declined,
            (false, true) => TaskEventKind.Commented,
            _ => TaskEventKind.Accepted,
        };
    }

    private bool HasUnconfirmedCorrection(OrganisationId centre, int read) =>
        Unconfirmed.Any(it => it.Centre == centre && it.Writing < read);

    private ConsentGiven CreateConsentEvent(
        UpdateViewer viewer,
        InvitationAnswer answer,
        CentreConsent before,
        ConsentContext context
    )
    {
        var consent = answer.Answer switch
        {
            ConsentAnswer.Accept => ConsentState.Accepted,
            ConsentAnswer.Decline => ConsentState.Declined,
            _ => ConsentState.Withdrawn,
        };
        var acceptsEarlierText = consent == ConsentState.Accepted && context.ReadWritingNumber < LastChange;

        // An operator answers for the centres of an activity, who agreed to organise it. The owner need not be
        // notified.
        var isNews = !viewer.By.IsOperator && (consent != before.Consent || context.CommentHash is not null);
        return new(
            answer.Centre,
            consent,
            Writing: acceptsEarlierText ? context.ReadWritingNumber : null,
            context.CommentHash,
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
        ImmutableArray<OrganisationId> askedIds = [.. organisations.Except(Others.AcceptedOrInvitedIds)];
        var members = askedIds.RemoveRange(Others.Where(it => !it.IsMember).Select(it => it.Id));
        return CheckEditorOfOwner(viewer) switch
        {
            { } refusal => refusal,
            _ when askedIds.IsEmpty => Decision.AlreadySo,
            _ when IsPublishedOrScheduled && !viewer.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            _ when askedIds.Except(DeclinedEarlierText).Any() => UpdateRefusals.CannotAskAgain,
            _ => InvitationEvents(askedIds.RemoveRange(members), members).ToImmutableArray(),
        };
    }

    public Decision<UpdateEvent> TakeBack(UpdateViewer viewer, OrganisationId centre) =>
        (CheckEditorOfOwner(viewer), State, Others.ConsentOf(centre)) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, UpdateState.Withdrawn, _) => UpdateRefusals.IsWithdrawn,
            (_, _, null) => Decision.AlreadySo,
            (_, _, ConsentState.Invited) => new InvitationTakenBack(centre),
            _ => UpdateRefusals.HasAnswered,
        };

    /// <param name="closed">The centre, if it has closed down.</param>
    public Decision<UpdateEvent> Reinvite(
        UpdateViewer viewer,
        OrganisationId centre,
        ImmutableArray<OrganisationId> closed
    )
    {
        Decision<UpdateEvent> decision = Others.FirstOrDefault(it => it.Id == centre) switch
        {
            _ when CheckCanChangeCoPublisher(viewer, centre) is { } refusal => refusal,
            null => UpdateRefusals.NotAsked,
            { Consent: ConsentState.Invited or ConsentState.Accepted } => Decision.AlreadySo,
            var former => new CentresInvited([centre], AreMembers: former.IsMember ? true : null),
        };
        return decision.RefuseIfCentreClosed(closed, CentresJoiningWith);
    }

    public Decision<UpdateEvent> RemoveCoPublisher(UpdateViewer viewer, OrganisationId centre) =>
        CheckCanChangeCoPublisher(viewer, centre) is { } refusal ? refusal : DecideRemovalOf(centre);

    /// <summary>A removal is a withdrawn consent that the centre cannot give again by itself.</summary>
    public Decision<UpdateEvent> DecideRemovalOf(OrganisationId centre) =>
        Others.FirstOrDefault(it => it.Id == centre) switch
        {
            null or { IsRemoved: true } => Decision.AlreadySo,
            { Consent: ConsentState.Invited or ConsentState.Declined, IsAskedAgain: false } => new InvitationTakenBack(
                centre
            ),
            _ => new ConsentGiven(centre, ConsentState.Withdrawn) { IsRemoval = true },
        };

    public Decision<UpdateEvent> Read(UpdateViewer viewer, OrganisationId centre)
    {
        var refusal = CheckVisible(viewer) ?? CheckEditorOf(viewer, centre);
        if (refusal is not null)
        {
            return refusal;
        }

        var hasUnread = CentresWithUnreadChanges.Contains(centre) || (centre == Owner && HasUnreadRemoval);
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

        var comments = Comments.Where(it => centre is null || it.Centre == centre);
        if (comments.Any(it => !hashes.Contains(it.Hash)))
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        return hashes.IsEmpty ? Decision.AlreadySo : TextsRedacted.ForComments(hashes, now);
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
            Writings = Writings + 1,
            HadFiles = HadFiles || !hashes.AllFiles.IsEmpty,
        };
        if (kind == UpdateChangeKind.Automatic || hashes.HasSameVisibleContent(Hashes))
        {
            return writtenUpdate;
        }

        var isNew = kind == UpdateChangeKind.NewContent;
        return writtenUpdate with
        {
            LastChange = writtenUpdate.Writings,
            DeclinedEarlierText = [.. Others.Select(it => it.Id).Except(Others.AcceptedOrInvitedIds)],
            LastNewContent = isNew ? writtenUpdate.Writings : LastNewContent,
            Unconfirmed = [.. ConsentingCentres.Select(it => LastConsentOf(it) with { IsRead = false })],
            Others = isNew ? [.. Others.Select(ReinviteIfAccepted)] : Others,
        };
    }

    private OutdatedConsent LastConsentOf(OrganisationId centre) =>
        Unconfirmed.FirstOrDefault(it => it.Centre == centre) ?? new(centre, Revision) { Writing = Writings };

    private static CentreConsent ReinviteIfAccepted(CentreConsent centre) =>
        centre.Consent switch
        {
            ConsentState.Accepted => centre with { Consent = ConsentState.Invited, IsAskedAgain = true },
            _ => centre,
        };

    private Update With(ConsentGiven given) =>
        this with
        {
            Others = Others.WithAnswer(given.Centre, given.Consent),
            DeclinedEarlierText = DeclinedEarlierText.Remove(given.Centre),
            UnawareOfRemoval = UnawareOfRemoval.Remove(given.Centre),
            Unconfirmed = [.. Unconfirmed.Where(other => other.Centre != given.Centre), .. OutdatedConsentsFrom(given)],
            Answered = given.IsNews is true && !Answered.Contains(given.Centre) ? Answered.Add(given.Centre) : Answered,
            AnswerNumbers = given.IsNews is true ? AnswerNumbersWithNextFor(given.Centre) : AnswerNumbers,
            Comments =
            [
                .. Comments.Where(other => other.Centre != given.Centre),
                .. given.CommentHash is { } hash ? new AnswerComment[] { new(given.Centre, hash) } : [],
            ],
        };

    private Update WithRemovalOf(OrganisationId centre) =>
        this with
        {
            Others = Others.WithRemoved(centre),
            Answered = Answered.Remove(centre),
            UnawareOfRemoval = UnawareOfRemoval.Add(centre),
        };

    private ImmutableSortedDictionary<string, int> AnswerNumbersWithNextFor(OrganisationId centre) =>
        AnswerNumbers.SetItem(centre.Value, AnswerNumbers.Values.DefaultIfEmpty().Max() + 1);

    /// <summary>
    /// Each text since the publication has a revision of its own; those before it are all in the first one.
    /// </summary>
    private IEnumerable<OutdatedConsent> OutdatedConsentsFrom(ConsentGiven given) =>
        given.Writing is { } writing
            ? [new(given.Centre, Math.Max(1, Revision - (Writings - writing))) { Writing = writing }]
            : [];

    private Update With(InvitationTakenBack takenBack)
    {
        var others = Others.RemoveAll(other => other.Id == takenBack.Centre);
        return this with
        {
            State = State == UpdateState.Inviting && others.IsEmpty ? UpdateState.Draft : State,
            Others = others,
            Unconfirmed = Unconfirmed.RemoveAll(other => other.Centre == takenBack.Centre),
            Answered = Answered.Remove(takenBack.Centre),
            UnawareOfRemoval = UnawareOfRemoval.Remove(takenBack.Centre),
            Comments = Comments.RemoveAll(other => other.Centre == takenBack.Centre),
        };
    }

    private Update With(AnswersRead read)
    {
        if (read.Centre == Owner)
        {
            return this with { Answered = [], HasUnreadRemoval = false };
        }

        var unconfirmed = Unconfirmed.Select(it => it.Centre == read.Centre ? it with { IsRead = true } : it);
        return this with
        {
            Unconfirmed = [.. unconfirmed],
            WithdrawalUnreadBy = WithdrawalUnreadBy.Remove(read.Centre),
            UnawareOfRemoval = UnawareOfRemoval.Remove(read.Centre),
        };
    }
}
