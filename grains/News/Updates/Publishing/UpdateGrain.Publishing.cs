using NetworkBackend.Deadlines;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Publishing, scheduling and withdrawing an update, and its removal from networks.</summary>
internal sealed partial class UpdateGrain : IUpdatePublishing
{
    /// <summary>The recorded reason of the withdrawal. Only the owner reads the coordinator's own words.</summary>
    private const string WithoutNetwork = "Nettverket har tatt ut saken.";

    public async Task<Outcome<UpdateView>> Publish(Command command, CancellationToken cancellation)
    {
        // Networks that a concurrent change adds are checked by that change.
        var before = Committed;
        var context = await lookup.LoadPublisherContext(
            before.Owner,
            centres: [],
            before.Hashes.Networks,
            cancellation
        ) with
        {
            ClosedCentres = await OwnerIfClosedDown(command.By, cancellation),
        };
        return await RecordAndView(
            command,
            (it, viewer) => it.Publish(viewer, context, Clock.Now()),
            AppendExtras.None,
            cancellation
        );
    }

    public async Task<Outcome<UpdateView>> Schedule(Command command, Moment at, CancellationToken cancellation)
    {
        var context = UpdateContext.None with { ClosedCentres = await OwnerIfClosedDown(command.By, cancellation) };
        return await RecordAndView(
            command,
            (it, viewer) => it.Schedule(viewer, at, context, Clock.Now()),
            AppendExtras.None,
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> Unschedule(Command command, CancellationToken cancellation) =>
        RecordAndView(command, (it, viewer) => it.Unschedule(viewer), AppendExtras.None, cancellation);

    public Task<Outcome<UpdateView>> Withdraw(Command command, string reason, CancellationToken cancellation)
    {
        var storedText = StoredTextFactory.FromBody(reason);
        if (Committed.State == UpdateState.Withdrawn)
        {
            return CorrectWithdrawalReason(command, storedText, cancellation);
        }

        var extras = AppendExtras.None with { Texts = [storedText] };
        return RecordAndView(
            command,
            (it, viewer) => it.Withdraw(viewer, reason, storedText.Hash, Clock.Now()),
            extras,
            cancellation
        );
    }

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

    public async Task<Refusal?> AcknowledgeNetworkRemoval(
        Command command,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        var reasons = Committed.AnswerComments.Where(it => it.Removed == network);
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
