using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

internal sealed partial class ConsultationGrain
{
    public async Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        var outcome = await GrainFactory.RemoveFromNetwork(command.By, removal, Remove, cancellation);
        await Outbox.DispatchAndWaitBriefly(Deliver, cancellation);
        return outcome;

        Task<Outcome<Versioned<Consultation>>> Remove(StoredText reason) =>
            Record(
                command,
                it => it.RemoveNetwork(removal.Network, reason.Hash),
                AppendExtras.SkipIfNoEvents with
                {
                    Texts = [reason],
                },
                cancellation
            );
    }

    public async Task<Refusal?> AcknowledgeNetworkRemoval(Command command, NetworkId network, CancellationToken cancellation)
    {
        var outcome = await Record(
            command,
            it => it.AcknowledgeNetworkRemoval(command.By, network, Journal.Stream),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        return outcome.Refusal;
    }
}
