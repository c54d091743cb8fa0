using NetworkBackend.Networks;

namespace NetworkBackend.Activities;

/// <summary>The networks whose coordinators have removed an activity. It can never name them again. Pure.</summary>
/// <param name="Removals">Oldest first. A reason stays until the owner has read it.</param>
/// <param name="HasUnreadRemoval">True until the owner has seen the last one.</param>
internal sealed record ActivityNetworks(ImmutableArray<NetworkRemoval> Removals, bool HasUnreadRemoval)
{
    public static ActivityNetworks None { get; } = new(Removals: [], HasUnreadRemoval: false);

    public bool WasRemovedFrom(NetworkId? network) => Removals.Any(it => it.Network == network);

    /// <param name="publishedIn">The network that the activity names; null for a draft.</param>
    public Decision<ActivityEvent> Remove(NetworkRemoval removal, NetworkId? publishedIn, DateTimeOffset now)
    {
        if (WasRemovedFrom(removal.Network))
        {
            return Decision.AlreadySo;
        }

        return publishedIn == removal.Network
            ? new ActivityNetworkRemoved(removal.Network, removal.Reason!.Trim(), now)
            : NetworkRefusals.NoSuchItem;
    }

    /// <summary>Erases a reason that the owner has read.</summary>
    /// <param name="reasons">The hashes under which it is stored.</param>
    public Decision<ActivityEvent> EraseReason(NetworkId network, ImmutableArray<string> reasons)
    {
        var hasUnreadReason = !reasons.IsEmpty && Removals.Any(it => it.Network == network && it.Reason is not null);
        Decision<ActivityEvent> decision = hasUnreadReason
            ? new ActivityRedacted(reasons, "Begrunnelsen er lest.") { Network = network }
            : Decision.AlreadySo;
        return decision.Erasing(reasons);
    }

    /// <summary>An unread reason is a text of its event, so it has an empty hash here.</summary>
    public ImmutableArray<RemovedNetwork> RemovalsForTasks() =>
        [
            .. Removals.Select(it => new RemovedNetwork(
                it.Network,
                HasUnreadRemoval && it.Reason is not null ? "" : null
            )),
        ];

    public ActivityNetworks With(ActivityNetworkRemoved removed) =>
        new(Removals.Add(new(removed.Network, removed.Reason)), HasUnreadRemoval: true);

    /// <summary>An erasure that names no network takes all reasons.</summary>
    public ActivityNetworks With(ActivityRedacted redacted)
    {
        var removals = Removals.Select(removal =>
            redacted.Network is null || removal.Network == redacted.Network ? removal with { Reason = null } : removal
        );
        return this with { Removals = [.. removals] };
    }
}
