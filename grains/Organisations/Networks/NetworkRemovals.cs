using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Networks;

/// <summary>Networks in which members may no longer publish.</summary>
internal sealed class NetworkRemovals : IRemovals<Network, NetworkEvent>
{
    private const string CentresOnly = "centres-only";

    public IEnumerable<Removal> RemovalsIn(Transition<Network, NetworkEvent> transition) =>
        Removal.ForFlagChange(CentresOnly, IsForCentresOnly(transition.Before), IsForCentresOnly(transition.After));

    public Decision<NetworkEvent> DecideRepeatedRemoval(Network state, Removal removal, RemovalContext context) =>
        removal.ActionCode switch
        {
            CentresOnly when !IsForCentresOnly(state) => new NetworkChanged(
                state.Profile! with
                {
                    MembersPublish = null,
                }
            ),
            _ => Decision.AlreadySo,
        };

    private static bool IsForCentresOnly(Network network) => network.Profile!.MembersPublish is not true;
}
