using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

internal sealed partial class ConsultationGrain
{
    public async Task<Outcome<NetworkRemoval>> RemoveNetwork(Command command, NetworkRemoval removal, CancellationToken cancellation)
    {
        if (await GrainFactory.CheckRemoval(command.By, removal, cancellation) is { } refusal)
        {
            return refusal;
        }

        var reason = WrittenText.Salted(removal.Reason!.Trim());
        var extras = AppendExtras.Silent with { Texts = [reason] };
        var outcome = await Record(command, it => it.RemoveNetwork(removal.Network, reason.Hash), extras, cancellation);
        await outbox.DispatchSoon(Id, Journal, cancellation);
        return outcome.Select(_ => removal);
    }

    public async Task<Refusal?> AcknowledgeRemoval(Command command, NetworkId network, CancellationToken cancellation)
    {
        var outcome = await Record(
            command, it => it.AcknowledgeRemoval(command.By, network, Journal.Stream), AppendExtras.Silent, cancellation);
        return outcome.Refusal;
    }
}
