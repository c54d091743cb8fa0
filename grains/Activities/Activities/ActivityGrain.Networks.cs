using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

internal sealed partial class ActivityGrain
{
    public async Task<Outcome<NetworkRemoval>> RemoveNetwork(Command command, NetworkRemoval removal, CancellationToken cancellation)
    {
        var refusal = await GrainFactory.CheckRemoval(command.By, removal, cancellation);
        var outcome = await Record(command, it => refusal ?? it.RemoveNetwork(removal, Clock.Now()), AppendExtras.None, cancellation);
        await DispatchSoon(outcome, cancellation);
        return outcome.Select(_ => removal);
    }

    /// <summary>The networks in which the owner may begin something. Not looked up for a centre, which needs none.</summary>
    private async Task<ImmutableArray<NetworkId>> OpenNetworks(CancellationToken cancellation) =>
        Journal.Durable.State is { IsOfMember: true } activity ? await GrainFactory.NetworkQueries.OpenTo(activity.Owner, cancellation) : [];

    /// <summary>The hashes of the coordinators' reasons. They are erased with the earlier texts.</summary>
    private async Task<List<string>> RemovalReasons(CancellationToken cancellation)
    {
        List<string> hashes = [];
        await foreach (var (recorded, _) in Journal.History(cancellation))
        {
            if (recorded.Type == "activity.network_removed" && EventTexts.HashOf(recorded.Payload) is { } hash)
            {
                hashes.Add(hash);
            }
        }

        return hashes;
    }
}
