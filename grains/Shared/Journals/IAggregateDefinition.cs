namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Defines how the events of one kind of grain become its state, read model rows and outbox messages. Pure.
/// </summary>
/// <typeparam name="TState">An immutable state.</typeparam>
/// <typeparam name="TEvent">
/// The base of its events; each event is named by a <c>[JsonDerivedType]</c> on it.
/// </typeparam>
internal interface IAggregateDefinition<TState, TEvent>
{
    /// <summary>
    /// Its grain type, which is also its state's name in grain storage and the first part of its streams.
    /// </summary>
    string GrainTypeName { get; }

    /// <summary>The letter before the colon in the keys of its grains; see <see cref="GrainAccess"/>.</summary>
    char KeyPrefix { get; }

    /// <summary>The state before the first event.</summary>
    TState InitialState { get; }

    /// <summary>The read model's tables that it writes; some are written by several concepts.</summary>
    ImmutableArray<string> ReadModelTableNames { get; }

    /// <summary>
    /// The types of events with which people write it. Whoever edits it at the same time sees who did so last.
    /// </summary>
    ImmutableArray<string> EditEventTypes => [];

    /// <summary>
    /// Where its events have texts that people wrote. They are stored beside the event log, so that they can be erased.
    /// </summary>
    EventTexts TextLocations => EventTexts.None;

    /// <summary>What a decision erases with <c>ErasingEarlierVersions</c>; null if none says that.</summary>
    IErasurePlanner<TState, TEvent>? ErasureOfEarlierVersions => null;

    /// <summary>Raised when older snapshots can no longer be read. They are then ignored.</summary>
    int SnapshotFormatVersion { get; }

    /// <summary>
    /// How many events a snapshot may be behind: 100 or more. States that grow without limit return more, so that the
    /// cost for each event stays constant.
    /// </summary>
    int EventsBetweenSnapshots(TState state) => 100;

    /// <summary>The state after an event.</summary>
    TState With(TState state, TEvent change);

    /// <summary>The read model's rows for an event.</summary>
    ImmutableArray<Statement> ReadModelRows(AppliedEvent<TState, TEvent> applied);

    /// <summary>
    /// The events that list texts which a restore has erased again. The type of those that do ends in <c>.redacted</c>.
    /// Empty where nobody can erase texts.
    /// </summary>
    IEnumerable<TEvent> RepeatedErasureEvents(RepeatedErasure<TState, TEvent> erased) => [];

    /// <summary>
    /// The event as the end of an English sentence, after who did it: past tense, ids only, no full stop.
    /// </summary>
    string AuditSentence(string id, TEvent change);

    /// <summary>The event as authorised users may see it, without data that only helps attackers.</summary>
    TEvent WithoutSensitiveFields(TEvent change) => change;

    /// <summary>The organisations whose own resources the event changes. It appears in their audit logs.</summary>
    IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<TState, TEvent> applied);

    /// <summary>False if a command is answered at once. Cached responses then lack it for up to a second.</summary>
    bool ShouldWaitForGatewayCaches(Caller by, ImmutableArray<TEvent> changes) => true;

    /// <summary>The outbox message after these events, as JSON with ids and labels only; null for none.</summary>
    string? OutboxMessageFor(TState before, TState after) => null;

    /// <summary>True when <see cref="OutboxMessageFor"/> can return a message.</summary>
    bool HasOutbox => false;
}

/// <summary>An event with its context.</summary>
/// <param name="Id">The id in the grain's key.</param>
/// <param name="Before">The state before it.</param>
/// <param name="After">The state after it.</param>
/// <param name="Version">Its version in the stream.</param>
/// <param name="At">When it was decided.</param>
internal sealed record AppliedEvent<TState, TEvent>(
    string Id,
    TEvent Change,
    TState Before,
    TState After,
    long Version,
    DateTimeOffset At
)
{
    /// <summary>The id of its command; null if an organisation gave that.</summary>
    public string? ServerCommandId { get; init; }
}

/// <summary>Texts that were erased again. What the history reads from them is empty.</summary>
/// <param name="Id">The id in the grain's key.</param>
/// <param name="History">Every event so far, with the state after it. There is at least one.</param>
/// <param name="ErasedTextHashes">The hashes of the texts, without those that an event lists already.</param>
/// <param name="Reason">Why. It is stored with the events.</param>
/// <param name="At">The current time.</param>
internal sealed record RepeatedErasure<TState, TEvent>(
    string Id,
    ImmutableArray<(TEvent Change, TState After)> History,
    ImmutableArray<string> ErasedTextHashes,
    StoredText Reason,
    DateTimeOffset At
)
{
    public TState CurrentState => History[^1].After;
}
