namespace NetworkBackend.Shared.Journals;

/// <summary>Reads from an item's history what to erase. An interface, because pictures are in a higher area.</summary>
internal interface IErasurePlanner<TState, TEvent>
{
    Task<Decision<TEvent>> Plan(
        IJournal<TState, TEvent> journal,
        ErasingCommand<TState, TEvent> erasing,
        CancellationToken cancellation
    );
}

/// <summary>A command that erases earlier versions, with the events that it is about to record.</summary>
/// <param name="After">The state after these events.</param>
/// <param name="Reason">Why, for the audit log.</param>
internal sealed record ErasingCommand<TState, TEvent>(
    Command Command,
    ImmutableArray<TEvent> Events,
    TState After,
    string Reason,
    DateTimeOffset At
);
