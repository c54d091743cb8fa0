using NetworkBackend.Changes;

namespace NetworkBackend.Networks;

internal sealed class NetworkExport(ExportedStates<Network, NetworkEvent> networks, TimeProvider clock)
    : IExportSource<NetworkView>
{
    public Task<ExportSlice<NetworkView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        networks.ReadPublicSlice(
            range,
            _ => true,
            it => NetworkQueries.ToView(new NetworkId(it.Id), it.Version, it.State.Profile!, clock),
            cancellation
        );
}
