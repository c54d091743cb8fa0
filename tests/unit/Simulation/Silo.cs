using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Feeds;
using NetworkBackend.Journals;
using NetworkBackend.Tests.Simulation.Bugs;
using NetworkBackend.Tests.Simulation.Storage;
using NetworkBackend.Tests.Simulation.Time;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Simulation;

/// <summary>One process with the grains that are awake in it. When it dies, all of it is gone.</summary>
internal sealed class Silo
{
    private readonly Dictionary<UpdateId, UpdateActivation> _updates = [];
    private static readonly Diagnostics diagnostics = new();
    private readonly World _world;
    private readonly JournalServices _services;

    public Silo(World world, string name)
    {
        _world = world;
        Place = new(world.Turns, name);
        Clock = new(world.Turns, Place);
        Store = new(world.Database, world.Outside, () => world.Faults, world.Bug);
        _services = new(Clock, NullLoggerFactory.Instance, diagnostics);
    }

    public Place Place { get; }

    public PlaceClock Clock { get; }

    public Connection Store { get; }

    public async Task<Answer> Carry(UpdateId id, Command command, Op op) => await (await Awake(id)).Carry(command, op);

    /// <summary>Lets every activation go; what they were doing goes on beside what comes after them.</summary>
    public void PutToSleep() => _updates.Clear();

    private async Task<UpdateActivation> Awake(UpdateId id)
    {
        if (!_updates.TryGetValue(id, out var activation))
        {
            Journal<Update, UpdateEvent> journal = new(
                $"update/u:{id}",
                Store,
                new UpdateDefinition(),
                new NoSnapshots(),
                _services
            );
            _updates[id] = activation = new(
                id,
                journal.Load(CancellationToken.None),
                Wrapped(journal),
                Clock,
                _world.Bug
            );
        }

        try
        {
            await activation.Loading;
            return activation;
        }
        catch (StorageException)
        {
            _updates.Remove(id);
            throw;
        }
    }

    private IJournal<Update, UpdateEvent> Wrapped(Journal<Update, UpdateEvent> journal) =>
        _world.Bug switch
        {
            Bug.HastyRefusals => new Hasty<Update, UpdateEvent>(journal),
            Bug.RepeatsExecuted => new ReExecuting<Update, UpdateEvent>(journal),
            _ => journal,
        };

    private sealed class NoSnapshots : ISnapshots
    {
        public Task<Snapshot?> Read() => Task.FromResult<Snapshot?>(null);

        public Task Save(Snapshot snapshot) => Task.CompletedTask;

        public Task Remove() => Task.CompletedTask;
    }
}

/// <summary>What an update's grain does, without its engine.</summary>
internal sealed class UpdateActivation(
    UpdateId id,
    Task loading,
    IJournal<Update, UpdateEvent> journal,
    TimeProvider clock,
    Bug bug
)
{
    public Task Loading => loading;

    public async Task<Answer> Carry(Command command, Op op)
    {
        Func<long, DateTimeOffset, System.Collections.Immutable.ImmutableArray<SharedEvent>>? first = null;
        var outcome = await journal.Record(command, Decide, CommandOptions.None, CancellationToken.None);
        return outcome.Succeeded
            ? new(null, outcome.Value, outcome.Position, outcome.Replayed)
            : new(outcome.Refusal, null, 0, false);

        Decision<UpdateEvent> Decide(Update before)
        {
            var decision = FeedChanges.AddFeedEventsToDecision(id, before, op.Decide(before, clock.Now()));
            first ??= decision.SharedEvents;
            return bug switch
            {
                Bug.FeedsOfAnEarlierDecision when decision.SharedEvents is not null => decision with
                {
                    SharedEvents = first,
                },
                Bug.ConsentIgnored when decision.SharedEvents is not null => decision with
                {
                    SharedEvents = Believing(before, decision).SharedEvents,
                },
                _ => decision,
            };
        }
    }

    /// <summary>As if everybody who was asked had said yes.</summary>
    private Decision<UpdateEvent> Believing(Update before, Decision<UpdateEvent> decision) =>
        FeedChanges.AddFeedEventsToDecision(
            id,
            AllAccepted(before),
            decision with
            {
                Events =
                [
                    .. decision.Events,
                    .. decision
                        .Events.Aggregate(before, (it, change) => it.With(change))
                        .CoPublisherConsents.Where(it => it.Consent == ConsentState.Invited)
                        .Select(it => new ConsentGiven(it.Id, ConsentState.Accepted)),
                ],
            }
        );

    private static Update AllAccepted(Update of) =>
        of with
        {
            CoPublisherConsents =
            [
                .. of.CoPublisherConsents.Select(it =>
                    it.Consent == ConsentState.Invited ? it with { Consent = ConsentState.Accepted } : it
                ),
            ],
        };
}
