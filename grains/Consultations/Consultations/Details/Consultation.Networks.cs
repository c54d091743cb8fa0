using System.Text.Json.Serialization;
using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

/// <summary>A coordinator removed its network for good. A restore repeats that without the reason.</summary>
internal sealed record ConsultationNetworkRemoved(NetworkId Network, string? ReasonHash) : ConsultationEvent;

internal sealed record ConsultationRemovalSeen(NetworkId Network) : ConsultationEvent;

/// <summary>What networks decide about a joint text.</summary>
internal sealed partial record Consultation
{
    public ImmutableArray<RemovedNetwork> RemovedFrom { get; init; } = [];

    /// <summary>The centre that is notified of a removal.</summary>
    [JsonIgnore]
    public OrganisationId ResponsibleCentre => Response.IsBegun ? Response.Lead : Owner;

    public Decision<ConsultationEvent> RemoveNetwork(NetworkId network, StoredText reason)
    {
        if (RemovedFrom.HasNetwork(network))
        {
            return Decision.AlreadySo;
        }

        return Profile.Network != network
            ? NetworkRefusals.NoSuchItem
            : Decision.Of<ConsultationEvent>(new ConsultationNetworkRemoved(network, reason.Hash)).Storing(reason);
    }

    public Decision<ConsultationEvent> AcknowledgeNetworkRemoval(Caller by, NetworkId network, string stream) =>
        CheckIsOwnerOrLead(by)
        ?? RemovedFrom.AcknowledgeAndEraseReason<ConsultationEvent>(
            network,
            stream,
            new ConsultationRemovalSeen(network)
        );

    private Consultation WithNetworkRemoved(ConsultationNetworkRemoved removed) =>
        this with
        {
            Revision = Revision + 1,
            Profile = Profile.Network == removed.Network ? Profile with { Network = null } : Profile,
            RemovedFrom = RemovedFrom.Add(new RemovedNetwork(removed.Network, removed.ReasonHash)),
        };
}
