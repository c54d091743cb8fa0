using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Updates;

/// <summary>Holds an update: its revisions, its publication, and the consents of its co-publishers.</summary>
/// <remarks>
/// Reentrant, so that commands that arrive during a commit join the next one. Each decision is one synchronous step on
/// immutable state. There are far more updates than other grains, and most are used once, so they leave the memory
/// early.
/// </remarks>
[GrainType("update"), Reentrant, OnOldestSilo, CollectionAgeLimit(Minutes = 1.1)]
internal sealed partial class UpdateGrain(
    IJournal<Update, UpdateEvent> journal,
    UpdateHistory history,
    UpdateLookup lookup,
    UpdateFeeds feeds,
    ActiveUpdate activationLimit,
    LostItems lostInRestore,
    OriginalWatcher originals,
    UpdateErasurePlanner erasures,
    SimilarUpdates similar,
    TimeProvider clock
) : ScheduledGrain<Update, UpdateEvent>(journal, clock), IUpdateGrain, ILoadsOnDemand
{
    private UpdateId Id => new(IdText);

    protected override DateTimeOffset? NextDeadline => Committed.NextDeadline;

    public async Task<Outcome<UpdateView>> Get(Caller by, CancellationToken cancellation)
    {
        var visible = await ReadIfVisible(by, cancellation);
        return await visible.Then(it => LoadView(it, by, cancellation));
    }

    async Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context)
    {
        if (!context.InterfaceMethod.IsDefined(typeof(CreatesGrainAttribute), inherit: false))
        {
            await Journal.Load(CancellationToken.None);
        }

        await context.Invoke();
    }

    protected override Task RecordDueEvents(CancellationToken cancellation) =>
        Committed.PublishAt is null
            ? EraseDeletedDraft(Committed, cancellation)
            : PublishAsScheduled(Committed, cancellation);

    protected override Task<Outcome<Versioned<Update>>> AppendDecision(
        Command command,
        Func<Update, Decision<UpdateEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    ) => feeds.AppendWithFeedEntries(Id, Journal, command, decide, options, cancellation);

    protected override void OnCommitted(Decision<UpdateEvent> decision)
    {
        history.CacheTexts(decision.Texts);
        history.EvictErasedComments(decision.Events);
        base.OnCommitted(decision);
    }

    /// <summary>Carries out a command that depends on the caller's relation to the update, and returns their view.</summary>
    private async Task<Outcome<UpdateView>> Execute(
        Command command,
        Func<Update, UpdateViewer, Decision<UpdateEvent>> decide,
        CancellationToken cancellation,
        CommandOptions options = CommandOptions.None,
        ErasureSearch<Update, UpdateEvent>? erasure = null
    )
    {
        var viewer = await LoadViewer(command.By, cancellation);
        var outcome = await Execute(command, it => decide(it, viewer), LoadView, cancellation, options, erasure);
        if (outcome.Refusal is { Kind: RefusalKind.Stale } stale && command.Expected > 0)
        {
            return stale with { Since = await history.ChangesSince(command.Expected.Value, cancellation) };
        }

        return outcome;
    }

    private async Task<UpdateView> LoadView(Versioned<Update> update, Caller by, CancellationToken cancellation)
    {
        var view = await history.LoadViewForCaller(Id, update, by, cancellation);
        if (view.FollowsOriginal is not false || !update.State.CanFollowAgain)
        {
            return view;
        }

        var postHistory = await lookup.LoadPostHistory(Id, cancellation);
        return view with { OriginalToFollow = await originals.PreviewFollowing(postHistory, cancellation) };
    }

    private async Task<Outcome<Versioned<Update>>> ReadIfVisible(Caller by, CancellationToken cancellation)
    {
        await Read(cancellation);
        var viewer = await LoadViewer(by, cancellation);

        // The state that the viewer was looked up for, which can be newer than the one that was read.
        var current = Journal.LastCommit;
        return current.State.CheckVisible(viewer) is { } refusal ? refusal : current;
    }

    /// <summary>
    /// Looks up the caller's relation to the update, again if the update changed meanwhile, because its audience may
    /// have changed.
    /// </summary>
    private async Task<UpdateViewer> LoadViewer(Caller by, CancellationToken cancellation)
    {
        activationLimit.MarkUsedAndEvictOldest();
        while (true)
        {
            var update = Committed;
            var viewer = await lookup.LoadViewer(update, by, cancellation);
            if (ReferenceEquals(update, Committed))
            {
                return viewer;
            }
        }
    }
}
