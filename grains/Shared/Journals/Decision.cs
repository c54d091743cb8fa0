namespace NetworkBackend.Shared.Journals;

/// <summary>The result of a pure decision: events, nothing because the state is as requested, or a refusal.</summary>
internal readonly record struct Decision<TEvent>(ImmutableArray<TEvent> Events, Refusal? Refusal)
{
    /// <summary>
    /// Events of shared streams that follow from these, given the version and time of the last one; null for none.
    /// </summary>
    public Func<long, DateTimeOffset, ImmutableArray<SharedEvent>>? SharedEvents { get; init; }

    /// <summary>
    /// Statements on data outside the event log; null for none. They are written also without events, unless the
    /// command has <see cref="AppendExtras.SkipsEmptyCommand"/>.
    /// </summary>
    public ImmutableArray<Statement>? ExtraStatements { get; init; }

    public static implicit operator Decision<TEvent>(TEvent change) => new([change], null);

    public static implicit operator Decision<TEvent>(Refusal refusal) => new([], refusal);

    public static implicit operator Decision<TEvent>(AlreadySo _) => new(Events: [], Refusal: null);

    public static implicit operator Decision<TEvent>(ImmutableArray<TEvent> changes) => new(changes, null);

    /// <summary>
    /// Continues with a decision that follows these events, in the same transaction. A refusal of either refuses both.
    /// </summary>
    public Decision<TEvent> Then(Func<ImmutableArray<TEvent>, Decision<TEvent>> next)
    {
        if (Refusal is not null)
        {
            return this;
        }

        var second = next(Events);
        if (second.Refusal is not null)
        {
            return second;
        }

        var statements = ExtraStatements?.AddRange(second.ExtraStatements ?? []) ?? second.ExtraStatements;
        return this with { Events = Events.AddRange(second.Events), ExtraStatements = statements };
    }

    /// <summary>
    /// Adds a reason to refuse. The decision's own comes first, because it says whether the caller may ask at all.
    /// </summary>
    public Decision<TEvent> WithFallbackRefusal(Refusal? refusal) =>
        Refusal is null && refusal is not null ? refusal : this;
}

/// <summary>Nothing to do: the state is as requested.</summary>
internal readonly record struct AlreadySo;

internal static class Decision
{
    public static AlreadySo AlreadySo => default;
}

/// <summary>An erasure that follows a decision.</summary>
/// <param name="Decision">The events that record it.</param>
/// <param name="Extras">Its statements, and the texts of both.</param>
internal sealed record ErasurePlan<TEvent>(Decision<TEvent> Decision, AppendExtras Extras);
