using NetworkBackend.Changes;

namespace NetworkBackend.Networks;

internal sealed class NetworkExport(HistoricalStates<Network, NetworkEvent> networks, TimeProvider clock)
    : IExported<NetworkView>
{
    public Task<ExportSlice<NetworkView>> Read(ExportRange range, CancellationToken cancellation) =>
        networks.Slice(
            range,
            _ => true,
            it => NetworkQueries.View(new(it.Id), it.Version, it.Then.Profile!, clock),
            cancellation
        );
}
