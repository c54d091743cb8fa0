using System.Text.Json.Serialization;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Updates;

/// <summary>Member organisations as publishers, and what networks decide about an update.</summary>
internal sealed partial record Update
{
    /// <summary>The member organisations that publish or co-publish it.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> PublishingMembers =>
        CoPublisherConsents.WithOwnerIfMember(Owner, IsOwnedByMember).ParticipatingMemberIds;

    /// <summary>The centres that publish or co-publish it.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> PublishingCentres => AcceptedCentres.Prepend(Owner).Except(PublishingMembers);

    /// <param name="removed">The removal.</param>
    /// <param name="withdrawn">What follows if the update cannot stay without a network.</param>
    public Decision<UpdateEvent> RemoveNetwork(UpdateNetworkRemoved removed, UpdateWithdrawn withdrawn)
    {
        if (RemovedFromNetworks.Contains(removed.Network))
        {
            return Decision.AlreadySo;
        }

        var mayReturn = (IsWithdrawnAtSource || MayReturn) && Published is not null;
        if ((State != UpdateState.Published && !mayReturn) || !Hashes.Networks.Contains(removed.Network))
        {
            return NetworkRefusals.NoSuchItem;
        }

        var staysPublished = !(IsOwnedByMember || IsForMembers) || Hashes.Networks.Any(it => it != removed.Network);
        ImmutableArray<UpdateEvent> events = staysPublished ? [removed] : [removed, withdrawn];
        return events;
    }

    public Decision<UpdateEvent> AcknowledgeRemoval(
        UpdateViewer viewer,
        ImmutableArray<string> reasons,
        DateTimeOffset now
    ) =>
        CheckEditorOfOwner(viewer) switch
        {
            { } refusal => refusal,
            _ when !AnswerComments.Any(it => reasons.Contains(it.Hash)) => Decision.AlreadySo,
            _ => TextsRedacted.ForComments(reasons, now),
        };

    /// <summary>Its removals, with the reasons that the owner has yet to read.</summary>
    public ImmutableArray<RemovedNetwork> RemovedNetworksWithReasons() =>
        [
            .. from network in RemovedFromNetworks
            let reason = AnswerComments.FirstOrDefault(it => it.Removed == network)
            select new RemovedNetwork(
                network,
                HasUnreadNetworkRemoval && !UnredactedTexts.IsEmpty ? reason?.Hash : null
            ),
        ];

    private static IEnumerable<UpdateEvent> InvitationEvents(
        ImmutableArray<OrganisationId> centres,
        ImmutableArray<OrganisationId> members
    )
    {
        if (!centres.IsEmpty)
        {
            yield return new CentresInvited([.. centres.Distinct()]);
        }

        if (!members.IsEmpty)
        {
            yield return new CentresInvited([.. members.Distinct()], AreMembers: true);
        }
    }

    /// <summary>The common feeds are the centres' voice, so they need a centre among the update's publishers.</summary>
    private ImmutableHashSet<FeedId> PublicFeeds()
    {
        FeedId[] ofCentres = [.. PublishingCentres.Select(FeedId.OfCentre)];
        FeedId[] common = ofCentres.Length > 0 ? [FeedId.All, .. Hashes.Topics.Select(FeedId.OfTopic)] : [];
        FeedId[] joint = ofCentres.Length > 1 ? [FeedId.Joint] : [];
        FeedId[] owned = IsOwnedByMember ? [FeedId.OwnedByMembers] : [];
        return
        [
            .. ofCentres,
            .. common,
            .. joint,
            .. owned,
            .. PublishingMembers.Select(FeedId.OfMember),
            .. Hashes.Networks.Select(FeedId.OfNetwork),
        ];
    }

    private Refusal? CheckNetworks(ContentHashes hashes)
    {
        if (hashes.Networks.Any(RemovedFromNetworks.Contains))
        {
            return NetworkRefusals.Removed;
        }

        var lacksNetwork = IsOwnedByMember && hashes.Networks.IsEmpty && State != UpdateState.Withdrawn;
        return lacksNetwork ? UpdateRefusals.OwnerCannotPublish : null;
    }

    private Update With(UpdateNetworkRemoved removed) =>
        this with
        {
            Hashes = Hashes with { Networks = Hashes.Networks.RemoveAll(it => it == removed.Network) },
            RemovedFromNetworks = RemovedFromNetworks.Add(removed.Network),
            AnswerComments = removed.CommentHash is { } hash
                ? AnswerComments.Add(new(Owner, hash, removed.Network))
                : AnswerComments,
            HasUnreadNetworkRemoval = HasUnreadNetworkRemoval || removed.CommentHash is not null,
        };
}
