using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>The words that a centre wrote with its answer.</summary>
/// <remarks>The reason for removing a network is kept under the owner's id, so that it is erased in the same ways.</remarks>
internal sealed record AnswerComment(OrganisationId Centre, string Hash, NetworkId? Removed = null);

/// <summary>Invitations to co-publish, and their answers. No centre's name stands under new content that it did not accept.</summary>
internal sealed partial record Update
{
    /// <summary>The number of the text that changed last, apart from automatic changes.</summary>
    public int LastChange { get; init; }

    /// <summary>The number of the text that brought new content last. Who accepted an earlier one has not accepted this.</summary>
    public int LastNewContent { get; init; }

    /// <summary>The centres whose answers the owner has not read.</summary>
    public ImmutableArray<OrganisationId> Answered { get; init; } = [];

    /// <summary>The centres that said no, or took their name away, before the text last changed.</summary>
    public ImmutableArray<OrganisationId> DeclinedEarlierText { get; init; } = [];

    /// <summary>What centres wrote with their last answer.</summary>
    public ImmutableArray<AnswerComment> Comments { get; init; } = [];

    /// <summary>The centres that co-publish the update, without the owner.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> Accepted => Others.Accepted;

    /// <summary>True if another centre co-publishes the update or is invited to.</summary>
    [JsonIgnore]
    public bool IsJoint => Others.Parties.Any();

    /// <summary>The centres that have something to read: the owner about answers, co-publishers about corrections.</summary>
    [JsonIgnore]
    public ImmutableArray<OrganisationId> Unread =>
        State is not (UpdateState.Inviting or UpdateState.Published)
            ? []
            :
            [
                .. Answered.IsEmpty ? [] : new[] { Owner },
                .. Unconfirmed.Where(it => !it.IsRead && Accepted.Contains(it.Centre)).Select(it => it.Centre),
            ];

    /// <param name="centre">The invited centre.</param>
    /// <param name="read">The number of the text that it answers to; null for the current one.</param>
    /// <param name="comment">The hash of its words for the owner; null for none.</param>
    public Decision<UpdateEvent> Answer(
        UpdateViewer who,
        OrganisationId centre,
        ConsentAnswer answer,
        int? read = null,
        string? comment = null
    )
    {
        if ((Hidden(who) ?? ForCentre(who, centre)) is { } refusal)
        {
            return refusal;
        }

        var before = Others.FirstOrDefault(it => it.Id == centre);

        // A mirrored post can return, and must not bring back the name of a centre that has said no meanwhile.
        var leavesBeforeReturn = IsWithdrawnAtSource && answer != ConsentAnswer.Accept;
        return (before?.Consent, answer) switch
        {
            _ when centre == Owner => UpdateRefusals.OwnerStands,
            (null, _) => UpdateRefusals.NotInvited,
            _ when State == UpdateState.Withdrawn && !leavesBeforeReturn => UpdateRefusals.IsWithdrawn,
            _ when State == UpdateState.Merged => UpdateRefusals.IsMerged,
            (_, ConsentAnswer.Accept) when read < LastNewContent => UpdateRefusals.HasNewContent,
            (ConsentState.Accepted, ConsentAnswer.Decline) => UpdateRefusals.HasAccepted,
            (ConsentState.Invited or ConsentState.Declined, ConsentAnswer.Withdraw) when !before!.IsAskedAgain =>
                UpdateRefusals.HasNotAccepted,
            (ConsentState.Accepted, ConsentAnswer.Accept)
                when Unconfirmed.Any(it => it.Centre == centre && it.Writing < (read ?? Writings)) => Given(),


            (ConsentState.Accepted, ConsentAnswer.Accept)
            or
            (ConsentState.Declined, ConsentAnswer.Decline)
            or (ConsentState.Withdrawn, ConsentAnswer.Withdraw) when comment is null => Decision.AlreadySo,
            _ => Given(),
        };

        ConsentGiven Given()
        {
            var consent = answer switch
            {
                ConsentAnswer.Accept => ConsentState.Accepted,
                ConsentAnswer.Decline => ConsentState.Declined,
                _ => ConsentState.Withdrawn,
            };

            // An operator answers for the centres of an activity, who agreed to organise it. That is no news.
            var isNews = !who.By.IsOperator && (consent != before!.Consent || comment is not null);
            return new(
                centre,
                consent,
                consent == ConsentState.Accepted && read < LastChange ? read : null,
                comment,
                isNews ? true : null
            );
        }
    }

    /// <summary>The centres that begin or join something with an event. One that has accepted can confirm a correction.</summary>
    public IEnumerable<OrganisationId> Joining(UpdateEvent change) =>
        change switch
        {
            UpdateDrafted drafted => [drafted.Owner],
            CentresInvited invited => invited.Centres,
            ConsentGiven { Consent: ConsentState.Accepted } given when !Accepted.Contains(given.Centre) =>
            [
                given.Centre,
            ],
            UpdatePublished or UpdateReinstated or PublicationScheduled => [Owner],
            _ => [],
        };

    /// <summary>Invites those who said no once more. A no holds for as long as the text is the same.</summary>
    public Decision<UpdateEvent> AskAgain(UpdateViewer who, ImmutableArray<OrganisationId> organisations)
    {
        ImmutableArray<OrganisationId> asked = [.. organisations.Except(Others.Parties)];
        var members = asked.RemoveRange(Others.Where(it => !it.IsMember).Select(it => it.Id));
        return ForOwner(who) switch
        {
            { } refusal => refusal,
            _ when asked.IsEmpty => Decision.AlreadySo,
            _ when IsPublicSoon && !who.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            _ when asked.Except(DeclinedEarlierText).Any() => UpdateRefusals.CannotAskAgain,
            _ => Invitations(asked.RemoveRange(members), members).ToImmutableArray(),
        };
    }

    public Decision<UpdateEvent> TakeBack(UpdateViewer who, OrganisationId centre) =>
        (ForOwner(who), State, Others.Of(centre)) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, UpdateState.Withdrawn, _) => UpdateRefusals.IsWithdrawn,
            (_, _, null) => Decision.AlreadySo,
            (_, _, ConsentState.Invited) => new InvitationTakenBack(centre),
            _ => UpdateRefusals.HasAnswered,
        };

    public Decision<UpdateEvent> Read(UpdateViewer who, OrganisationId centre) =>
        (Hidden(who) ?? ForCentre(who, centre)) is { } refusal ? refusal
        : Unread.Contains(centre) || (centre == Owner && HasUnreadRemoval) ? new AnswersRead(centre)
        : Decision.AlreadySo;

    /// <param name="centre">The centre that wrote them; null for all.</param>
    /// <param name="hashes">The hashes of all that it ever wrote, without those that are erased already.</param>
    public Decision<UpdateEvent> RedactComments(
        UpdateViewer who,
        OrganisationId? centre,
        ImmutableArray<string> hashes,
        DateTimeOffset now
    )
    {
        var erasesOwnComments = centre is { } author && who.By.MayEditFor(author);
        var refusal = erasesOwnComments ? Hidden(who) : ForOwner(who);
        if (refusal is not null)
        {
            return refusal;
        }

        var comments = Comments.Where(it => centre is null || it.Centre == centre);
        if (comments.Any(it => !hashes.Contains(it.Hash)))
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        return hashes.IsEmpty ? Decision.AlreadySo : TextsRedacted.Comments(hashes, now);
    }

    private static Refusal? ForCentre(UpdateViewer who, OrganisationId centre) =>
        who.By.Organisation != centre && !who.By.IsOperator ? UpdateRefusals.NotYourCentre
        : !who.By.MayEditFor(centre) ? CommonRefusals.NotAnEditor
        : null;

    /// <summary>The update with other content, and what that means for those who accepted the previous one.</summary>
    private Update Saying(ContentHashes said, UpdateChangeKind? kind)
    {
        var now = this with { Said = said, Writings = Writings + 1, HadFiles = HadFiles || !said.AllFiles.IsEmpty };
        if (kind == UpdateChangeKind.Automatic || said.SaysTheSame(Said))
        {
            return now;
        }

        var isNew = kind == UpdateChangeKind.NewContent;
        return now with
        {
            LastChange = now.Writings,
            DeclinedEarlierText = [.. Others.Select(it => it.Id).Except(Others.Parties)],
            LastNewContent = isNew ? now.Writings : LastNewContent,
            Unconfirmed =
            [
                .. from it in Others
                where it.Consent == ConsentState.Accepted || it.IsAskedAgain
                let accepted = Unconfirmed.FirstOrDefault(other => other.Centre == it.Id)
                    ?? new(it.Id, Revision) { Writing = Writings }
                select accepted with
                {
                    IsRead = false,
                },
            ],
            Others = !isNew
                ? Others
                :
                [
                    .. Others.Select(consent =>
                        consent.Consent == ConsentState.Accepted
                            ? consent with
                            {
                                Consent = ConsentState.Invited,
                                IsAskedAgain = true,
                            }
                            : consent
                    ),
                ],
        };
    }

    private Update With(ConsentGiven given) =>
        this with
        {
            Others = Others.Answer(given.Centre, given.Consent),
            DeclinedEarlierText = DeclinedEarlierText.Remove(given.Centre),
            Unconfirmed = [.. Unconfirmed.Where(other => other.Centre != given.Centre), .. OutdatedSince(given)],
            Answered = given.IsNews is true && !Answered.Contains(given.Centre) ? Answered.Add(given.Centre) : Answered,
            Comments =
            [
                .. Comments.Where(other => other.Centre != given.Centre),
                .. given.CommentHash is { } hash ? new AnswerComment[] { new(given.Centre, hash) } : [],
            ],
        };

    /// <summary>Each text since the publication has a revision of its own; those before it are all in the first one.</summary>
    private IEnumerable<OutdatedConsent> OutdatedSince(ConsentGiven given) =>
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
            Comments = Comments.RemoveAll(other => other.Centre == takenBack.Centre),
        };
    }

    private Update With(AnswersRead read) =>
        read.Centre == Owner
            ? this with
            {
                Answered = [],
                HasUnreadRemoval = false,
            }
            : this with
            {
                Unconfirmed =
                [
                    .. Unconfirmed.Select(other => other.Centre == read.Centre ? other with { IsRead = true } : other),
                ],
            };
}
