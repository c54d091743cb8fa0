namespace NetworkBackend.Shared.Removals;

/// <summary>
/// The fields of a concept whose edits delete the texts that they replace. A restore empties only those from which
/// words were removed. Pure, and found by type.
/// </summary>
/// <remarks>
/// Rejected alternative: Writing the edited text to <c>erased.log</c>, so that a restore need not empty the field. The
/// file would then contain personal data, which would have to be erasable too.
/// </remarks>
internal interface IEditedTexts<TState, TEvent>
{
    /// <summary>True if some edits keep the earlier version, so that a later edit deletes several.</summary>
    bool KeepsEarlierVersions => false;

    /// <summary>Gives those who write the texts a task about an emptied field.</summary>
    Statement EmptiedFieldTaskStatement(TState state, RemovalContext context, string field);

    /// <summary>The texts that the state names by their hashes.</summary>
    IEnumerable<string> TextHashesOf(TState state) => [];

    /// <summary>For a concept with <see cref="Journals.EventTexts"/>: the event that lists erased texts.</summary>
    IEnumerable<TEvent> RedactionEvents(ImmutableArray<string> hashes) => [];

    IEnumerable<FieldText> FieldTextsOf(TState state, ImmutableDictionary<string, StoredText> texts, DateOnly today);

    /// <summary>The event that empties a field, and all texts that the item has afterwards.</summary>
    (TEvent Change, ImmutableArray<StoredText> Texts) EmptyingEventAndTexts(
        TState state,
        ImmutableDictionary<string, StoredText> texts,
        string field,
        DateTimeOffset now
    );
}
