using NetworkBackend.Centres;
using NetworkBackend.Deadlines;
using NetworkBackend.Networks;

namespace NetworkBackend.Updates;

/// <summary>Publishing, scheduling and withdrawing an update, and its removal from networks.</summary>
internal sealed partial class UpdateGrain : IUpdatePublishing
{
    public async Task<Outcome<UpdateView>> Publish(Command command, CancellationToken cancellation)
    {
        // Networks that a concurrent change adds are checked by that change.
        var before = Committed;
        var context = await lookup.LoadPublisherContext(
            before.Owner,
            centres: [],
            before.Hashes.Networks,
            cancellation
        );
        context = context with { ClosedCentres = await FindClosedOwner(command.By, cancellation) };
        return await ReleaseDraft(command, (it, viewer) => it.Publish(viewer, context, Clock.Now()), cancellation);
    }

    public async Task<Outcome<UpdateView>> Schedule(Command command, Moment at, CancellationToken cancellation)
    {
        var context = UpdateContext.None with { ClosedCentres = await FindClosedOwner(command.By, cancellation) };
        return await ReleaseDraft(command, (it, viewer) => it.Schedule(viewer, at, context, Clock.Now()), cancellation);
    }

    public Task<Outcome<UpdateView>> Unschedule(Command command, CancellationToken cancellation) =>
        Execute(command, (it, viewer) => it.Unschedule(viewer), cancellation);

    public Task<Outcome<UpdateView>> Withdraw(Command command, string reason, CancellationToken cancellation) =>
        Execute(command, (it, viewer) => it.Withdraw(viewer, reason, Clock.Now()), cancellation);

    public Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        return GrainFactory.RemoveFromNetwork(command.By, removal, Remove, cancellation);

        Task<Outcome<Versioned<Update>>> Remove(StoredText reason) =>
            Execute(
                command,
                it => it.RemoveNetwork(removal.Network, reason, Clock.Now()),
                cancellation,
                CommandOptions.SkipsEmptyCommand
            );
    }

    public async Task<Refusal?> AcknowledgeNetworkRemoval(
        Command command,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        var outcome = await Execute(
            command,
            (it, viewer) => it.AcknowledgeNetworkRemoval(viewer, network, Clock.Now()),
            cancellation
        );
        return outcome.Refusal;
    }

    /// <summary>Records a decision that publishes or schedules, unless an identity number holds it.</summary>
    private Task<Outcome<UpdateView>> ReleaseDraft(
        Command command,
        Func<Update, UpdateViewer, Decision<UpdateEvent>> decide,
        CancellationToken cancellation
    )
    {
        return IdentityNumberCheck.AppliesTo(command, Committed.Owner)
            ? OptimisticWrite.RetryWhileOutdated(TryRelease)
            : Execute(command, decide, cancellation);

        async Task<WriteAttempt<UpdateView>> TryRelease()
        {
            var draft = Committed;
            PublicationReview review = new(draft, await CheckIdentityNumbersOfDraft(draft, cancellation));
            var outcome = await Execute(
                command,
                (it, viewer) => review.RefuseOpenFindings(it, decide(it, viewer)),
                cancellation
            );
            return outcome.ToAttemptOutdatedOnConflict(UpdateRefusals.WrittenMeanwhile);
        }
    }

    private async Task<Refusal?> CheckIdentityNumbersOfDraft(Update draft, CancellationToken cancellation)
    {
        if (draft.State == UpdateState.Unknown || draft.WasPublishedOrIsScheduled)
        {
            return null;
        }

        var content = await history.CurrentContent(cancellation);
        return await GrainFactory.CheckIdentityNumbers(content, published: null, cancellation);
    }

    private Task<ImmutableArray<OrganisationId>> FindClosedOwner(Caller by, CancellationToken cancellation) =>
        GrainFactory.ClosedAmong([Committed.Owner], by, cancellation);

    private async Task PublishAsScheduled(Update update, CancellationToken cancellation)
    {
        var context = await lookup.LoadPublisherContext(
            update.Owner,
            centres: [],
            update.Hashes.Networks,
            cancellation
        );
        var command = Command.Internal(update.SystemEditor, $"{Id}@{update.PublishAt:O}");
        await Execute(command, (it, _) => it.PublishIfScheduledTimeReached(context, Clock.Now()), cancellation);
    }
}
