using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

internal sealed partial class UpdateGrain
{
    /// <summary>The recorded reason of the withdrawal. Only the owner reads the coordinator's own words.</summary>
    private const string WithoutNetwork = "Nettverket har tatt ut saken.";

    public async Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        return await GrainFactory.RemoveFromNetwork(command.By, removal, Remove, cancellation);

        Task<Outcome<Versioned<Update>>> Remove(StoredText reason)
        {
            var withdrawal = StoredTextFactory.FromBody(WithoutNetwork);
            var extras = AppendExtras.SkipIfNoEvents with { Texts = [withdrawal, reason] };
            return Record(
                command,
                it =>
                    it.RemoveNetwork(
                        new UpdateNetworkRemoved(removal.Network, reason.Hash),
                        new UpdateWithdrawn(withdrawal.Hash, Clock.Now())
                    ),
                extras,
                cancellation
            );
        }
    }

    public async Task<Refusal?> AcknowledgeRemoval(Command command, NetworkId network, CancellationToken cancellation)
    {
        var reasons = Committed.Comments.Where(it => it.Removed == network);
        ImmutableArray<string> hashes = [.. reasons.Select(it => it.Hash)];
        var outcome = await RecordAndView(
            command,
            (it, viewer) => it.AcknowledgeRemoval(viewer, hashes, Clock.Now()),
            ErasedTexts.ErasureAppendExtras(Journal.Stream, hashes),
            cancellation
        );
        if (outcome.Succeeded)
        {
            history.EvictTexts(hashes);
        }

        return outcome.Refusal;
    }
}
