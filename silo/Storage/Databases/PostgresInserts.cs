using NetworkBackend.Silo.Storage.Appending;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Inserts all rows of a kind with one statement and a column of values for each parameter. For single rows, the cost of a statement would dominate.
/// </summary>
internal sealed class PostgresInserts : IInserts
{
    private const string InsertCommands =
        "INSERT INTO command (id, stream, fingerprint, version, position, at) SELECT * FROM unnest(@p0, @p1, @p2, @p3, @p4, @p5) ON CONFLICT (id) DO NOTHING";

    private const string InsertTexts =
        "INSERT INTO content (hash, stream, title, summary, body, terms, redacted) SELECT *, FALSE FROM unnest(@p0, @p1, @p2, @p3, @p4, @p5) ON CONFLICT (hash, stream) DO NOTHING";

    // A row without a previous hash begins its stream or follows another row of this statement. The number of inserted rows shows whether that one exists.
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

    private readonly Dictionary<string, PostgresColumns> columns = new(StringComparer.Ordinal);

    public IEnumerable<BatchStatement> Commands(IReadOnlyList<CommandRow> rows) =>
        Insert(
            InsertCommands,
            Expectation.NewCommand,
            rows,
            row => row.Item,
            Column(rows, row => row.Command.Id),
            Column(rows, row => row.Stream),
            Column(rows, row => row.Command.Fingerprint),
            Column(rows, row => row.Version),
            Column(rows, row => row.Position),
            Column(rows, row => row.At.UtcDateTime)
        );

    public IEnumerable<BatchStatement> Texts(IReadOnlyList<TextRow> rows) =>
        Insert(
            InsertTexts,
            Expectation.Nothing,
            rows,
            row => row.Item,
            Column(rows, row => row.Text.Hash),
            Column(rows, row => row.Stream),
            Column(rows, row => row.Text.Title),
            Column(rows, row => row.Text.Summary),
            Column(rows, row => row.Text.Body),
            Column(rows, row => row.Text.SearchIndexTerms)
        );

    public IEnumerable<BatchStatement> Events(IReadOnlyList<EventRow> rows) =>
        Insert(
            InsertEvents,
            Expectation.CurrentVersion,
            rows,
            row => row.Item,
            Column(rows, row => row.Position),
            Column(rows, row => row.It.Stream),
            Column(rows, row => row.It.Version),
            Column(rows, row => row.It.Type),
            Column(rows, row => row.It.Payload),
            Column(rows, row => row.It.Person),
            Column(rows, row => row.It.Organisation),
            Column(rows, row => row.It.Role),
            Column(rows, row => row.It.Command),
            Column(rows, row => row.It.At.UtcDateTime),
            Column(rows, row => row.Hash),
            Column(rows, row => row.It.Version == 1 || row.Follows ? null : row.Previous)
        );

    public IEnumerable<BatchStatement> Messages(IReadOnlyList<OutboxRow> rows) =>
        Insert(
            InsertMessages,
            Expectation.Nothing,
            rows,
            row => row.Item,
            Column(rows, row => row.Stream),
            Column(rows, row => row.Version),
            Column(rows, row => row.Message),
            Column(rows, row => row.At.UtcDateTime)
        );

    public IEnumerable<BatchStatement> Rows(IReadOnlyList<BatchStatement> rows) =>
        PostgresRows.Together(rows, (sql, row) =>
            columns.TryGetValue(sql, out var known) ? known : columns[sql] = new(row)
        );

    private static IEnumerable<BatchStatement> Insert<TRow>(
        string sql,
        Expectation demand,
        IReadOnlyList<TRow> rows,
        Func<TRow, int> work,
        params object?[] columns
    ) => rows.Count == 0 ? [] : [new BatchStatement(OnlyOne(rows, work), demand, new(sql, [.. columns]), rows.Count)];

    /// <summary>The index of the item that all rows belong to; null if there are several.</summary>
    private static int? OnlyOne<TRow>(IReadOnlyList<TRow> rows, Func<TRow, int> work) =>
        rows.All(row => work(row) == work(rows[0])) ? work(rows[0]) : null;

    private static T[] Column<TRow, T>(IReadOnlyList<TRow> rows, Func<TRow, T> value) => [.. rows.Select(value)];
}
