using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// A grain that loads its journal itself, before every call but those with
/// <see cref="CommandOptions.IsLikelyFirstAppend"/>.
/// </summary>
internal interface ILoadsOnDemand : IIncomingGrainCallFilter;

/// <summary>A grain's journal: loaded when the grain is activated, with snapshots in grain storage.</summary>
internal sealed class GrainJournal<TState, TEvent> : Journal<TState, TEvent>
    where TEvent : class
{
    private readonly ICopiesOfTexts _copies;
    private readonly CommitAnnouncer _announcer;
    private readonly IAggregateDefinition<TState, TEvent> _definition;

    /// <summary>
    /// The last write that waited for gateways. A command that finds it done already waits for it too.
    /// </summary>
    private long _announced;

    public GrainJournal(
        IGrainContext context,
        [FromKeyedServices("Default")] IGrainStorage storage,
        IEventStore store,
        IAggregateDefinition<TState, TEvent> definition,
        JournalServices services,
        ICopiesOfTexts copies,
        CommitAnnouncer announcer
    )
        : base(
            context.GrainId.ToString(),
            store,
            definition,
            new GrainStorageSnapshots(storage, definition.GrainTypeName, context.GrainId),
            services
        )
    {
        _copies = copies;
        _announcer = announcer;
        _definition = definition;
        context.ObservableLifecycle.Subscribe("journal", GrainLifecycleStage.SetupState + 1, cancellation =>
            context.GrainInstance is ILoadsOnDemand ? Task.CompletedTask : Load(cancellation)
        );
    }

    /// <summary>
    /// Whatever erases texts erases their copies too, and every write outdates the gateways' caches, so that no concept
    /// can forget either.
    /// </summary>
    public override async Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        CopyErasure? eraseCopies = null;
        var waits = true;
        var outcome = await base.Record(command, Decide, options, cancellation);
        if (outcome.Succeeded && waits)
        {
            _announced = Math.Max(_announced, outcome.Position);
            await _announcer.AnnounceAndWaitForGateways(_announced);
        }

        return outcome;

        Decision<TEvent> Decide(TState state)
        {
            var decision = decide(state).WithErasuresAsStatements(Stream);
            waits = _definition.ShouldWaitForGatewayCaches(
                command.By,
                decision.Events.IsDefault ? [] : decision.Events
            );
            if (!decision.Statements.Any(it => it.ErasesFieldTexts))
            {
                return decision;
            }

            if (eraseCopies is null)
            {
                return Decision<TEvent>.After(ReadCopies);
            }

            var keptPayloads = decision.EventsWhoseWordsAreKept.Select(EventJson<TEvent>.Write);
            return decision.Writing(eraseCopies(decision.Texts, decision.Statements, keptPayloads));
        }

        async Task ReadCopies()
        {
            // The text that is erased can belong to a command that is still being written.
            await WaitForCommitsInFlight(cancellation);
            eraseCopies = await _copies.ReadCopies(Stream, cancellation);
        }
    }

    /// <summary>
    /// Reads snapshots on demand. Persistent state would be read at every activation, and few grains have a snapshot.
    /// </summary>
    private sealed class GrainStorageSnapshots(IGrainStorage storage, string name, GrainId grain) : ISnapshots
    {
        private readonly GrainState<Snapshot> _state = new();

        public async Task<Snapshot?> Read()
        {
            await storage.ReadStateAsync(name, grain, _state);
            return _state.RecordExists ? _state.State : null;
        }

        public async Task Save(Snapshot snapshot)
        {
            // The storage only replaces a version that was read.
            await Read();
            _state.State = snapshot;
            await storage.WriteStateAsync(name, grain, _state);
        }

        public async Task Remove()
        {
            if (await Read() is not null)
            {
                await storage.ClearStateAsync(name, grain, _state);
            }
        }
    }
}
