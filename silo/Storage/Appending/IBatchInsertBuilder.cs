namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>
/// Inserts rows of the same kind. A conflict affects fewer rows instead of throwing, so that the batch completes and
/// can be evaluated.
/// </summary>
internal interface IBatchInsertBuilder
{
    IEnumerable<BatchStatement> StatementsForCommands(IReadOnlyList<CommandRow> rows);

    IEnumerable<BatchStatement> StatementsForTexts(IReadOnlyList<TextRow> rows);

    /// <summary>
    /// Inserts each event after exactly the event that its hash includes. Gaps and outdated caches therefore fail.
    /// </summary>
    IEnumerable<BatchStatement> StatementsForEvents(IReadOnlyList<EventRow> rows);

    IEnumerable<BatchStatement> StatementsForOutbox(IReadOnlyList<OutboxRow> rows);

    /// <summary>
    /// Rows of the read model and personal data, and single statements. The result is the same as running them all in
    /// order.
    /// </summary>
    IEnumerable<BatchStatement> StatementsForOtherRows(IReadOnlyList<BatchStatement> rows);
}
