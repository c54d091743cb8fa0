using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Inserts all rows of a kind with one statement and a column of values for each parameter. For single rows, the cost
/// of a statement would dominate.
/// </summary>
internal sealed class PostgresInserts : IBatchInsertBuilder
{
    private const string InsertCommands =
        "INSERT INTO command (id, stream, fingerprint, version, position, at) SELECT * FROM unnest(@p0, @p1, @p2, @p3, @p4, @p5) ON CONFLICT (id) DO NOTHING";

    private const string InsertTexts =
        "INSERT INTO content (hash, stream, title, summary, body, terms, redacted) SELECT *, FALSE FROM unnest(@p0, @p1, @p2, @p3, @p4, @p5) ON CONFLICT (hash, stream) DO NOTHING";

    // A row without a previous hash begins its stream or follows another row of this statement. The number of inserted
    // rows shows whether that one exists.
    private const string InsertEvents = """
        INSERT INTO journal (position, stream, version, type, payload, person, organisation, role, command, at, hash)
        SELECT n.position, n.stream, n.version, n.type, n.payload, n.person, n.organisation, n.role, n.command, n.at, n.hash
        FROM unnest(@p0, @p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, @p9, @p10, @p11)
          AS n (position, stream, version, type, payload, person, organisation, role, command, at, hash, previous)
        WHERE n.previous IS NULL OR n.previous = (SELECT j.hash FROM journal AS j WHERE j.stream = n.stream AND j.version = n.version - 1)
        ON CONFLICT (stream, version) DO NOTHING
        """;

    private const string InsertMessages =
        "INSERT INTO untold (stream, version, message, at) SELECT * FROM unnest(@p0, @p1, @p2, @p3)";

    private readonly Dictionary<string, PostgresArrayInsert> _columns = new(StringComparer.Ordinal);

    public IEnumerable<BatchStatement> StatementsForCommands(IReadOnlyList<CommandRow> rows) =>
        BuildInsert(
            InsertCommands,
            Expectation.NewCommand,
            rows,
            row => row.ItemIndex,
            ColumnValues(rows, row => row.Command.Id),
            ColumnValues(rows, row => row.Stream),
            ColumnValues(rows, row => row.Command.Fingerprint),
            ColumnValues(rows, row => row.Version),
            ColumnValues(rows, row => row.Position),
            ColumnValues(rows, row => row.At.UtcDateTime)
        );

    public IEnumerable<BatchStatement> StatementsForTexts(IReadOnlyList<TextRow> rows) =>
        BuildInsert(
            InsertTexts,
            Expectation.Nothing,
            rows,
            row => row.ItemIndex,
            ColumnValues(rows, row => row.Text.Hash),
            ColumnValues(rows, row => row.Stream),
            ColumnValues(rows, row => row.Text.Title),
            ColumnValues(rows, row => row.Text.Summary),
            ColumnValues(rows, row => row.Text.Body),
            ColumnValues(rows, row => row.Text.SearchIndexTerms)
        );

    public IEnumerable<BatchStatement> StatementsForEvents(IReadOnlyList<EventRow> rows) =>
        BuildInsert(
            InsertEvents,
            Expectation.CurrentVersion,
            rows,
            row => row.ItemIndex,
            ColumnValues(rows, row => row.Position),
            ColumnValues(rows, row => row.Event.Stream),
            ColumnValues(rows, row => row.Event.Version),
            ColumnValues(rows, row => row.Event.Type),
            ColumnValues(rows, row => row.Event.Payload),
            ColumnValues(rows, row => row.Event.PersonId),
            ColumnValues(rows, row => row.Event.OrganisationId),
            ColumnValues(rows, row => row.Event.Role),
            ColumnValues(rows, row => row.Event.CommandId),
            ColumnValues(rows, row => row.Event.At.UtcDateTime),
            ColumnValues(rows, row => row.Hash),
            ColumnValues(rows, row => row.Event.Version == 1 || row.FollowsEventInBatch ? null : row.PreviousHash)
        );

    public IEnumerable<BatchStatement> StatementsForOutbox(IReadOnlyList<OutboxRow> rows) =>
        BuildInsert(
            InsertMessages,
            Expectation.Nothing,
            rows,
            row => row.ItemIndex,
            ColumnValues(rows, row => row.Stream),
            ColumnValues(rows, row => row.Version),
            ColumnValues(rows, row => row.Message),
            ColumnValues(rows, row => row.At.UtcDateTime)
        );

    public IEnumerable<BatchStatement> StatementsForOtherRows(IReadOnlyList<BatchStatement> rows) =>
        PostgresInsertMerger.MergeInserts(rows, (sql, row) =>
            _columns.TryGetValue(sql, out var knownInsert) ? knownInsert : _columns[sql] = new(row)
        );

    private static IEnumerable<BatchStatement> BuildInsert<TRow>(
        string sql,
        Expectation expectation,
        IReadOnlyList<TRow> rows,
        Func<TRow, int> work,
        params object?[] columns
    ) =>
        rows.Count == 0
            ? []
            : [new BatchStatement(CommonItemIndex(rows, work), expectation, new(sql, [.. columns]), rows.Count)];

    /// <summary>The index of the item that all rows belong to; null if there are several.</summary>
    private static int? CommonItemIndex<TRow>(IReadOnlyList<TRow> rows, Func<TRow, int> work) =>
        rows.All(row => work(row) == work(rows[0])) ? work(rows[0]) : null;

    private static T[] ColumnValues<TRow, T>(IReadOnlyList<TRow> rows, Func<TRow, T> value) => [.. rows.Select(value)];
}
