using NetworkBackend.Networks;

namespace NetworkBackend.Offerings;

/// <summary>A coordinator removed its network for good. A restore repeats that without the reason.</summary>
internal sealed record OfferingNetworkRemoved(NetworkId Network, string? ReasonHash, DateTimeOffset At) : OfferingEvent;

internal sealed record OfferingRemovalSeen(NetworkId Network) : OfferingEvent;

/// <summary>What networks decide about an offering.</summary>
internal sealed partial record Offering
{
    public ImmutableArray<RemovedNetwork> RemovedFrom { get; init; } = [];

    public Decision<OfferingEvent> RemoveNetwork(NetworkId network, StoredText reason, DateTimeOffset now)
    {
        if (RemovedFrom.HasNetwork(network))
        {
            return Decision.AlreadySo;
        }

        var isShownInNetwork = IsPublishedOrPaused && Facts!.ShownIn?.Contains(network) == true;
        return isShownInNetwork
            ? Decision.Of<OfferingEvent>(new OfferingNetworkRemoved(network, reason.Hash, now)).Storing(reason)
            : NetworkRefusals.NoSuchItem;
    }

    public Decision<OfferingEvent> AcknowledgeNetworkRemoval(Caller by, NetworkId network, string stream) =>
        CheckIsEditor(by)
        ?? RemovedFrom.AcknowledgeAndEraseReason<OfferingEvent>(network, stream, new OfferingRemovalSeen(network));

    private Refusal? CheckNotRemovedFromNetworks(OfferingFacts facts) =>
        (facts.ShownIn ?? []).Any(it => RemovedFrom.HasNetwork(it)) ? NetworkRefusals.Removed : null;

    private Offering ApplyEvent(OfferingNetworkRemoved removed)
    {
        var others = (Facts!.ShownIn ?? []).RemoveAll(it => it == removed.Network);
        return this with
        {
            Facts = Facts with { ShownIn = others.IsEmpty ? null : others },
            RemovedFrom = RemovedFrom.Add(new RemovedNetwork(removed.Network, removed.ReasonHash)),
            Changed = removed.At,
        };
    }
}
