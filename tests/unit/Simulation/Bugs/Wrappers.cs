namespace NetworkBackend.Tests.Simulation.Bugs;

/// <summary>A journal that does as the real one does, but for one mistake.</summary>
internal abstract class Mistaken<TState, TEvent>(IJournal<TState, TEvent> journal) : IJournal<TState, TEvent>
{
    public string Stream => journal.Stream;

    public Versioned<TState> LastCommit => journal.LastCommit;

    public virtual ImmutableSortedDictionary<long, string> UndeliveredMessages => journal.UndeliveredMessages;

    public virtual Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    ) => journal.Record(command, decide, options, cancellation);

    public Task<TState> ReadStateAtVersion(long version, CancellationToken cancellation) =>
        journal.ReadStateAtVersion(version, cancellation);

    public IAsyncEnumerable<(RecordedEvent Event, TState After)> ReadHistory(CancellationToken cancellation) =>
        journal.ReadHistory(cancellation);

    public Task<ImmutableArray<TEvent>> RepeatedErasureEvents(
        ImmutableArray<string> hashes,
        StoredText reason,
        CancellationToken cancellation
    ) => journal.RepeatedErasureEvents(hashes, reason, cancellation);

    public Task MarkDelivered(long version, CancellationToken cancellation) =>
        journal.MarkDelivered(version, cancellation);

    public Task WaitForCommitsInFlight(CancellationToken cancellation) => journal.WaitForCommitsInFlight(cancellation);

    public Task Load(CancellationToken cancellation) => journal.Load(cancellation);

    public Task ReadNewEvents(CancellationToken cancellation) => journal.ReadNewEvents(cancellation);
}

/// <summary>Answers a "no" as soon as it is decided.</summary>
internal sealed class Hasty<TState, TEvent>(IJournal<TState, TEvent> journal) : Mistaken<TState, TEvent>(journal)
{
    public override async Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    )
    {
        TaskCompletionSource<Outcome<Versioned<TState>>> no = new();
        var recording = base.Record(command, Decide, options, cancellation);
        return await await Task.WhenAny(no.Task, recording);

        Decision<TEvent> Decide(TState state)
        {
            var decision = decide(state);
            if (decision.Refusal is { } refusal)
            {
                no.TrySetResult(refusal);
            }

            return decision;
        }
    }
}

/// <summary>Takes every repeat for a new command.</summary>
internal sealed class ReExecuting<TState, TEvent>(IJournal<TState, TEvent> journal) : Mistaken<TState, TEvent>(journal)
{
    private readonly HashSet<string> _seen = [];

    public override Task<Outcome<Versioned<TState>>> Record(
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    ) =>
        base.Record(
            _seen.Add(command.Id) ? command : command with { Id = $"{command.Id}#{_seen.Count}" },
            decide,
            options,
            cancellation
        );
}
