using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo.Histories;

/// <summary>An update as one command after the other makes it. Knows nothing of how the backend decides.</summary>
internal sealed record Model
{
    public UpdateState State { get; init; }
    public OrganisationId Owner { get; init; }
    public int Revision { get; init; }
    public UpdateContent Content { get; init; } = new([], [], [], []);
    public ImmutableArray<CentreConsent> Asked { get; init; } = [];

    /// <summary>Centres that accepted other texts than those of now.</summary>
    public ImmutableHashSet<OrganisationId> Unconfirmed { get; init; } = [];

    public DateTimeOffset? PublishAt { get; init; }
    public ImmutableHashSet<UpdateText> Redacted { get; init; } = [];

    /// <summary>What each revision ever said; one that is not out may be edited.</summary>
    public ImmutableHashSet<(int Revision, UpdateText Text)> Said { get; init; } = [];

    public bool IsForMembers => Content.Audience == Audience.Members;

    public ImmutableArray<UpdateText> Texts => [.. Content.Texts.Where(it => !Redacted.Contains(it))];

    public IEnumerable<OrganisationId> Behind =>
        [Owner, .. Asked.Where(it => it.Consent == ConsentState.Accepted).Select(it => it.Id)];

    public bool Concerns(OrganisationId id) => id == Owner || Asked.Any(asked => asked.Id == id);

    /// <summary>After a command that was accepted.</summary>
    public Model After(object asked) =>
        asked switch
        {
            UpdateDraft draft => (
                this with
                {
                    State = UpdateState.Draft,
                    Owner = draft.Owner,
                    Revision = 1,
                    Content = draft.Content,
                }
            )
                .Saying()
                .Asking(draft.Invite),
            UpdateChange change => Changed(change).Asking(change.Invite ?? []),
            Answering answering => this with
            {
                Asked =
                [
                    .. Asked.Select(other =>
                        other.Id == answering.Centre ? other with { Consent = Of(answering.Answer) } : other
                    ),
                ],
                Unconfirmed = Unconfirmed.Remove(answering.Centre),
            },
            Publishing => this with { State = UpdateState.Published, PublishAt = null },
            Scheduling scheduling => this with { PublishAt = scheduling.At },
            Unscheduling => this with { PublishAt = null },
            Withdrawing => this with { State = UpdateState.Withdrawn, PublishAt = null },
            RedactionRequest request => this with
            {
                Redacted = Redacted.Union(
                    Said.Where(said =>
                            said.Revision == request.Revision
                            && (request.Languages.IsEmpty || request.Languages.Contains(said.Text.Language))
                        )
                        .Select(said => said.Text)
                ),
            },
            _ => throw new InvalidOperationException($"the model has no {asked.GetType().Name}"),
        };

    /// <summary>True when there is no difference that anybody could see.</summary>
    public bool IsSameAs(Model other) =>
        (State, Owner, Revision, PublishAt) == (other.State, other.Owner, other.Revision, other.PublishAt)
        && IsSame(Content, other.Content)
        && Asked.SequenceEqual(other.Asked)
        && Redacted.SetEquals(other.Redacted)
        && Unconfirmed.SetEquals(other.Unconfirmed);

    /// <summary>What is not as somebody was shown it. A text that was redacted since may be missing there.</summary>
    public string? Differs(UpdateView update, ImmutableHashSet<UpdateText> redactedSince) =>
        update.State != State ? $"state {update.State}, not {State}"
        : update.Revision != Revision ? $"revision {update.Revision}, not {Revision}"
        : !update.Centres.SequenceEqual([new(Owner, ConsentState.Owner), .. Asked])
            ? $"centres {string.Join(", ", update.Centres)}, not {string.Join(", ", Asked)}"
        : !IsSame(update.Content with { Texts = [] }, Content with { Texts = [] })
            ? $"content {update.Content}, not {Content}"
        : !update.Content.Texts.All(Texts.Contains)
        || !Texts.All(text => update.Content.Texts.Contains(text) || redactedSince.Contains(text))
            ? "other texts"
        : update.PublishAt is { } at && at.Ticks / 10 != PublishAt?.Ticks / 10
            ? $"to be published at {at:O}, not {PublishAt:O}"
        : null;

    /// <summary>The feeds it belongs in.</summary>
    public IEnumerable<FeedId> Feeds()
    {
        if (State != UpdateState.Published || Texts.IsEmpty)
        {
            return [];
        }

        var isJoint = Asked.Any(it => it.Consent == ConsentState.Accepted);
        return IsForMembers
            ? Content.Networks.Select(FeedId.OfMembers)
            :
            [
                FeedId.All,
                .. isJoint ? [FeedId.Joint] : Array.Empty<FeedId>(),
                .. Behind.Select(FeedId.OfCentre),
                .. Content.Networks.Select(FeedId.OfNetwork),
                .. Content.Topics.Select(FeedId.OfTopic),
            ];
    }

    private Model Changed(UpdateChange change)
    {
        UpdateContent content = new(
            change.Texts ?? Content.Texts,
            change.Topics ?? Content.Topics,
            change.Tags ?? Content.Tags,
            change.Networks ?? Content.Networks,
            change.Audience ?? Content.Audience
        );
        return IsSame(content, Content)
            ? this
            : (
                this with
                {
                    Content = content,
                    Revision = State == UpdateState.Published ? Revision + 1 : Revision,
                    Unconfirmed = content.Texts.SequenceEqual(Content.Texts)
                        ? Unconfirmed
                        : [.. Behind.Where(centre => centre != Owner)],
                }
            ).Saying();
    }

    private Model Saying() => this with { Said = Said.Union(Content.Texts.Select(it => (Revision, it))) };

    private Model Asking(IEnumerable<OrganisationId> centres)
    {
        CentreConsent[] added =
        [
            .. centres
                .Distinct()
                .Where(it => Asked.All(asked => asked.Id != it))
                .Select(it => new CentreConsent(it, ConsentState.Invited)),
        ];
        return added.Length == 0
            ? this
            : this with
            {
                Asked = [.. Asked, .. added],
                State = State == UpdateState.Draft ? UpdateState.Inviting : State,
            };
    }

    private static bool IsSame(UpdateContent one, UpdateContent other) =>
        one.Audience == other.Audience
        && one.Texts.SequenceEqual(other.Texts)
        && one.Topics.SequenceEqual(other.Topics)
        && one.Tags.SequenceEqual(other.Tags)
        && one.Networks.SequenceEqual(other.Networks);

    private static ConsentState Of(ConsentAnswer answer) =>
        answer switch
        {
            ConsentAnswer.Accept => ConsentState.Accepted,
            ConsentAnswer.Decline => ConsentState.Declined,
            _ => ConsentState.Withdrawn,
        };
}
