using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// The result of a pure decision: events, nothing because the state is as requested, or a refusal. It also says which
/// texts are stored and erased in the transaction of its events.
/// </summary>
internal readonly record struct Decision<TEvent>(ImmutableArray<TEvent> Events, Refusal? Refusal)
{
    /// <summary>The texts that the events name by hash. One that no event names is not stored.</summary>
    public ImmutableArray<StoredText> Texts
    {
        get => field.IsDefault ? [] : field;
        init;
    }

    /// <summary>The stored texts of this stream that go.</summary>
    public ImmutableArray<TextErasure> Erasures
    {
        get => field.IsDefault ? [] : field;
        init;
    }

    /// <summary>
    /// Statements on data outside the event log. They are written also without events, unless the command has
    /// <see cref="CommandOptions.SkipsEmptyCommand"/>.
    /// </summary>
    public ImmutableArray<Statement> Statements
    {
        get => field.IsDefault ? [] : field;
        init;
    }

    /// <summary>The events that an erasure follows. Unsaved forms keep the words that these still have.</summary>
    public ImmutableArray<TEvent> EventsWhoseWordsAreKept
    {
        get => field.IsDefault ? [] : field;
        init;
    }

    /// <summary>True if the snapshot can have texts that are erased. The journal then removes it first.</summary>
    public bool RemovesSnapshot
    {
        get => field || Erasures.Any(it => it is TextErasure.Redaction);
        init;
    }

    /// <summary>Why earlier versions are erased, for the audit log; null if they stay.</summary>
    public string? ReasonToEraseEarlierVersions { get; init; }

    /// <summary>
    /// Events of shared streams that follow from these, given the version and time of the last one; null for none.
    /// </summary>
    public Func<long, DateTimeOffset, ImmutableArray<SharedEvent>>? SharedEvents { get; init; }

    /// <summary>What the journal does before it asks again; null if the decision can be appended.</summary>
    public Func<Task>? Preparation { get; private init; }

    public static implicit operator Decision<TEvent>(TEvent change) => new([change], null);

    public static implicit operator Decision<TEvent>(Refusal refusal) => new([], refusal);

    public static implicit operator Decision<TEvent>(AlreadySo _) => new(Events: [], Refusal: null);

    public static implicit operator Decision<TEvent>(ImmutableArray<TEvent> changes) => new(changes, null);

    /// <summary>
    /// No decision yet, because something has to be read first. For the layers around a rule, which learn from its
    /// result what they need. The preparation must change what they answer the next time.
    /// </summary>
    public static Decision<TEvent> After(Func<Task> preparation) =>
        new(Events: [], Refusal: null) { Preparation = preparation };

    /// <summary>Stores texts with the events. Null stands for a text that was not given.</summary>
    public Decision<TEvent> Storing(params IEnumerable<StoredText?> texts) =>
        Refusal is null ? this with { Texts = [.. Texts, .. texts.OfType<StoredText>()] } : this;

    /// <inheritdoc cref="TextErasure.Redaction"/>
    public Decision<TEvent> Erasing(params ImmutableArray<string> hashes) =>
        hashes.IsEmpty ? this : With(new TextErasure.Redaction(hashes));

    /// <inheritdoc cref="TextErasure.Deletion"/>
    public Decision<TEvent> Deleting(params ImmutableArray<string> hashes) =>
        hashes.IsEmpty ? this : With(new TextErasure.Deletion(hashes));

    /// <inheritdoc cref="TextErasure.DeletionOfOthers"/>
    public Decision<TEvent> DeletingAllExcept(params ImmutableArray<string> hashes) =>
        With(new TextErasure.DeletionOfOthers(hashes));

    /// <summary>
    /// Erases what the history has and the new state lacks, as
    /// <see cref="IAggregateDefinition{TState, TEvent}.ErasureOfEarlierVersions"/> plans it.
    /// </summary>
    public Decision<TEvent> ErasingEarlierVersions(string reason = ErasedTexts.AfterCorrection) =>
        Refusal is null ? this with { ReasonToEraseEarlierVersions = reason } : this;

    /// <summary>Adds to <see cref="Statements"/>.</summary>
    public Decision<TEvent> Writing(params IEnumerable<Statement> statements) =>
        Refusal is null ? this with { Statements = [.. Statements, .. statements] } : this;

    /// <summary>
    /// Continues with a decision that follows these events, in the same transaction. A refusal of either refuses both.
    /// <see cref="SharedEvents"/> are added afterwards, because they follow from all events.
    /// </summary>
    public Decision<TEvent> Then(Func<ImmutableArray<TEvent>, Decision<TEvent>> next)
    {
        if (Refusal is not null || Preparation is not null)
        {
            return this;
        }

        var second = next(Events);
        if (second.Refusal is not null || second.Preparation is not null)
        {
            return second;
        }

        return this with
        {
            Events = Events.AddRange(second.Events),
            Texts = Texts.AddRange(second.Texts),
            Erasures = Erasures.AddRange(second.Erasures),
            Statements = Statements.AddRange(second.Statements),
            EventsWhoseWordsAreKept = EventsWhoseWordsAreKept.AddRange(second.EventsWhoseWordsAreKept),
            RemovesSnapshot = RemovesSnapshot || second.RemovesSnapshot,
            ReasonToEraseEarlierVersions = ReasonToEraseEarlierVersions ?? second.ReasonToEraseEarlierVersions,
        };
    }

    /// <summary>
    /// Adds a reason to refuse. The decision's own comes first, because it says whether the caller may ask at all.
    /// </summary>
    public Decision<TEvent> WithFallbackRefusal(Refusal? refusal) =>
        Refusal is null && refusal is not null ? refusal : this;

    /// <summary>The same decision with its erasures as statements, which come before its others.</summary>
    public Decision<TEvent> WithErasuresAsStatements(string stream)
    {
        if (Erasures.IsEmpty)
        {
            return this;
        }

        return this with
        {
            RemovesSnapshot = RemovesSnapshot,
            Erasures = [],
            Statements = [.. Erasures.SelectMany(it => it.ToStatements(stream)), .. Statements],
        };
    }

    private Decision<TEvent> With(TextErasure erasure) =>
        Refusal is null ? this with { Erasures = Erasures.Add(erasure) } : this;
}

/// <summary>Nothing to do: the state is as requested.</summary>
internal readonly record struct AlreadySo;

internal static class Decision
{
    public static AlreadySo AlreadySo => default;

    /// <summary>A decision to record these events, to which texts and erasures can be added.</summary>
    public static Decision<TEvent> Of<TEvent>(params ImmutableArray<TEvent> events) => events;
}
