using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Networks;

/// <summary>Networks in which members may no longer publish.</summary>
internal sealed class NetworkRemovals : IRemovals<Network, NetworkEvent>
{
    private const string CentresOnly = "centres-only";

    public IEnumerable<Removal> In(Transition<Network, NetworkEvent> change) =>
        Removal.When(CentresOnly, IsForCentres(change.Before), IsForCentres(change.After));

    public Decision<NetworkEvent> Repeat(Network state, Removal removal, RemovalContext context) =>
        removal.Kind switch
        {
            CentresOnly when !IsForCentres(state) => new NetworkChanged(state.Profile! with { MembersPublish = null }),
            _ => Decision.AlreadySo,
        };

    private static bool IsForCentres(Network network) => network.Profile!.MembersPublish is not true;
}
