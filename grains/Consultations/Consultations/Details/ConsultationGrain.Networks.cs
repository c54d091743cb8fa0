using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

internal sealed partial class ConsultationGrain
{
    public Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        const CommandOptions Options = CommandOptions.SkipsEmptyCommand | CommandOptions.WaitsForOutbox;
        return GrainFactory.RemoveFromNetwork(command.By, removal, Remove, cancellation);

        Task<Outcome<Versioned<Consultation>>> Remove(StoredText reason) =>
            Execute(command, it => it.RemoveNetwork(removal.Network, reason), cancellation, Options);
    }

    public async Task<Refusal?> AcknowledgeNetworkRemoval(
        Command command,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        var outcome = await Execute(
            command,
            it => it.AcknowledgeNetworkRemoval(command.By, network, Journal.Stream),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        return outcome.Refusal;
    }
}
