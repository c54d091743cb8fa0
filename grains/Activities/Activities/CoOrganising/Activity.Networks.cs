using System.Text.Json.Serialization;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Activities;

/// <summary>A coordinator removed its network for good.</summary>
internal sealed record ActivityNetworkRemoved(NetworkId Network, string Reason, DateTimeOffset At) : ActivityEvent;

/// <summary>The owner has read why.</summary>
internal sealed record RemovalSeen : ActivityEvent
{
    /// <summary>Set if it was this organisation instead, which has read that it is no longer an organiser.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? FormerOrganiser { get; init; }
}

/// <summary>What networks decide about an activity.</summary>
internal sealed partial record Activity
{
    public Decision<ActivityEvent> RemoveNetwork(NetworkRemoval removal, DateTimeOffset now)
    {
        if (NetworkRemovals.Any(it => it.Network == removal.Network))
        {
            return Decision.AlreadySo;
        }

        if (!IsPublic || Facts!.Profile.Network != removal.Network)
        {
            return NetworkRefusals.NoSuchItem;
        }

        return new ActivityNetworkRemoved(removal.Network, removal.Reason!.Trim(), now);
    }

    public Decision<ActivityEvent> AcknowledgeNetworkRemoval(
        Caller by,
        NetworkId network,
        ImmutableArray<string> reasons
    )
    {
        if (CheckCanAnswer(by, Owner) is { } refusal)
        {
            return refusal;
        }

        var hasUnreadReason =
            !reasons.IsEmpty && NetworkRemovals.Any(it => it.Network == network && it.Reason is not null);
        Decision<ActivityEvent> decision = hasUnreadReason
            ? new ActivityRedacted(reasons, "Begrunnelsen er lest.") { Network = network }
            : Decision.AlreadySo;
        return decision.Erasing(reasons);
    }

    /// <summary>Its removals. An unread reason is a text of its event, so it has an empty hash here.</summary>
    public ImmutableArray<RemovedNetwork> NetworkRemovalsForTasks() =>
        [
            .. NetworkRemovals.Select(removal => new RemovedNetwork(
                removal.Network,
                HasUnreadNetworkRemoval && removal.Reason is not null ? "" : null
            )),
        ];

    /// <summary>
    /// Checks what a decision leads to, because several commands publish, and several change the place.
    /// </summary>
    /// <param name="by">
    /// The caller. Operators may record activities of former members, and of networks that have ended.
    /// </param>
    /// <param name="open">The networks that the caller may name.</param>
    public Decision<ActivityEvent> EnforceNetworkRules(
        Decision<ActivityEvent> decision,
        Caller by,
        ImmutableArray<NetworkId> open
    )
    {
        if (decision.Events.IsDefaultOrEmpty)
        {
            return decision;
        }

        var after = With(decision.Events);
        if (NetworkRemovals.Any(it => it.Network == after.Facts!.Profile.Network))
        {
            return NetworkRefusals.Removed;
        }

        return decision.WithFallbackRefusal(
            after.IsOwnedByMember ? CheckNetworkForMember(after, by, open) : CheckNetworkForCentre(after, by, open)
        );
    }

    private Refusal? CheckNetworkForCentre(Activity after, Caller by, ImmutableArray<NetworkId> open) =>
        after.Facts!.Profile.Network switch
        {
            { } network when network != Facts?.Profile.Network && !by.IsOperator && !open.Contains(network) =>
                NetworkRefusals.NotOpenToOwner,
            _ => null,
        };

    private Activity WithoutRemovalReason(NetworkId network) =>
        this with
        {
            NetworkRemovals = [.. NetworkRemovals.Select(it => it.Network == network ? it with { Reason = null } : it)],
        };

    private Refusal? CheckNetworkForMember(Activity after, Caller by, ImmutableArray<NetworkId> open)
    {
        var profile = after.Facts!.Profile;
        var isNew = Facts is null || after.IsPublic != IsPublic;
        var mayName = profile.Network is { } network && (by.IsOperator || open.Contains(network));
        if (!mayName && (isNew || profile.Network != Facts!.Profile.Network))
        {
            return MemberActivityRefusals.NoNetwork;
        }

        // A draft may name the premises of a centre that is still being asked.
        var hosts = after.IsPublic
            ? after.CoOrganiserConsents.AcceptedIds
            : after.CoOrganiserConsents.AcceptedOrInvitedIds;
        var hasNewPlace = isNew || profile.Location != Facts!.Profile.Location;
        if (hasNewPlace && profile.Location?.Centre is { } house && !hosts.Contains(house))
        {
            return MemberActivityRefusals.HouseNotAccepted;
        }

        return profile.Offering is null ? null : MemberActivityRefusals.HasOffering;
    }

    private Activity ApplyEvent(ActivityNetworkRemoved removed) =>
        WithNextRevision(removed.At) with
        {
            Facts = Facts! with { Profile = Facts.Profile with { Network = null } },
            NetworkRemovals = NetworkRemovals.Add(new(removed.Network, removed.Reason)),
            HasUnreadNetworkRemoval = true,
        };
}
