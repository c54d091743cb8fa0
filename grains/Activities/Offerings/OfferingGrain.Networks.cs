using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Offerings;

internal sealed partial class OfferingGrain
{
    public async Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        return await GrainFactory.RemoveFromNetwork(command.By, removal, Remove, cancellation);

        Task<Outcome<Versioned<Offering>>> Remove(StoredText reason) =>
            Record(
                command,
                it => it.RemoveNetwork(removal.Network, reason.Hash, Clock.Now()),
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

    /// <summary>Erases all texts but these, and the reasons of coordinators that the owner has not read.</summary>
    private Statement EraseOtherTextsStatement(IEnumerable<string> kept) =>
        ErasedTexts.DeleteAllExceptStatement(Journal.Stream, kept.Concat(Committed.RemovedFrom.ReasonHashes()));
}
