using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace NetworkBackend.Shared.Journals;

/// <summary>A grain that loads its journal itself, before every call but those with <see cref="AppendExtras.BeginsStream"/>.</summary>
internal interface ILoadsOnDemand : IIncomingGrainCallFilter;

/// <summary>A grain's journal: loaded when the grain is activated, with snapshots in grain storage.</summary>
internal sealed class GrainJournal<TState, TEvent> : Journal<TState, TEvent> where TEvent : class
{
    public GrainJournal(
        IGrainContext context, [FromKeyedServices("Default")] IGrainStorage storage, IEventStore store,
        IAggregateDefinition<TState, TEvent> definition, JournalServices services)
        : base(context.GrainId.ToString(), store, definition, new InGrainStorage(storage, definition.Name, context.GrainId), services) =>
        context.ObservableLifecycle.Subscribe(
            "journal", GrainLifecycleStage.SetupState + 1, cancellation => context.GrainInstance is ILoadsOnDemand ? Task.CompletedTask : Load(cancellation));

    /// <summary>Reads snapshots on demand. Persistent state would be read at every activation, and few grains have a snapshot.</summary>
    private sealed class InGrainStorage(IGrainStorage storage, string name, GrainId grain) : ISnapshots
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
