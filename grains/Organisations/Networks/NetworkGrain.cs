using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Networks;

[GrainType("network")]
internal sealed class NetworkGrain(IJournal<Network, NetworkEvent> journal, TimeProvider clock)
    : EventSourcedGrain<Network, NetworkEvent>(journal), INetworkGrain
{
    private NetworkId Id => new(IdText);

    public async Task<Outcome<NetworkView>> Put(Command command, NetworkProfile profile, CancellationToken cancellation) =>
        (await Record(
            command, it => it.Put(command.By, profile).Unless(NetworkProfileFields.All.Check(profile, it.Profile)),
            AppendExtras.None, cancellation)).Select(View);

    public async Task<Outcome<NetworkView>> Get(CancellationToken cancellation) =>
        await Current(cancellation) is { } it ? View(it) : NetworkRefusals.NotFound;

    private NetworkView View(Versioned<Network> of) => NetworkQueries.View(Id, of.Version, of.State.Profile!, clock);
}
