using System.Text.Json.Serialization;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Member organisations as publishers, and what networks decide about an update.</summary>
internal sealed partial record Update
{
    /// <summary>The recorded reason of the withdrawal. Only the owner reads the coordinator's own words.</summary>
    private const string WithoutNetwork = "Nettverket har tatt ut saken.";

    /// <summary>The member organisations that publish or co-publish it.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> PublishingMembers =>
        CoPublisherConsents.WithOwnerIfMember(Owner, IsOwnedByMember).ParticipatingMemberIds;

    /// <summary>The centres that publish or co-publish it.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> PublishingCentres => AcceptedCentres.Prepend(Owner).Except(PublishingMembers);

    /// <summary>Removes a network, and withdraws an update that cannot stay without one.</summary>
    public Decision<UpdateEvent> RemoveNetwork(NetworkId network, StoredText reason, DateTimeOffset now)
    {
        if (RemovedFromNetworks.Contains(network))
        {
            return Decision.AlreadySo;
        }

        var mayReturn = (IsWithdrawnAtSource || MayReturn) && Published is not null;
        if ((State != UpdateState.Published && !mayReturn) || !Hashes.Networks.Contains(network))
        {
            return NetworkRefusals.NoSuchItem;
        }

        UpdateNetworkRemoved removed = new(network, reason.Hash);
        var staysPublished = !(IsOwnedByMember || IsForMembers) || Hashes.Networks.Any(it => it != network);
        if (staysPublished)
        {
            return Decision.Of<UpdateEvent>(removed).Storing(reason);
        }

        var publicReason = StoredTextFactory.FromBody(WithoutNetwork);
        UpdateWithdrawn withdrawn = new(publicReason.Hash, now);
        return Decision.Of<UpdateEvent>(removed, withdrawn).Storing(publicReason, reason);
    }

    /// <summary>Erases the reason that a network gave for a removal.</summary>
    public Decision<UpdateEvent> AcknowledgeNetworkRemoval(UpdateViewer viewer, NetworkId network, DateTimeOffset now)
    {
        if (CheckEditorOfOwner(viewer) is { } refusal)
        {
            return refusal;
        }

        var reasons = AnswerComments.Where(it => it.Removed == network);
        return EraseComments([.. reasons.Select(it => it.Hash)], now);
    }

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
