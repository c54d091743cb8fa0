using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Moves;

/// <summary>A column and PostgreSQL's name of its type.</summary>
internal sealed record MovedColumn(string Name, string PostgresType);

/// <summary>A table that is copied in the order of its key.</summary>
internal sealed record MovedTable(string Name, ImmutableArray<MovedColumn> Columns, ImmutableArray<string> KeyColumns)
{
    private const int UsualRows = 500;

    /// <summary>For tables with pictures and parts of files, so that a page of rows takes some megabytes.</summary>
    private const int LargeRows = 16;

    private int PageSize => Columns.Any(it => it.PostgresType == "bytea") ? LargeRows : UsualRows;

    private string ColumnList => string.Join(", ", Columns.Select(it => it.Name));

    private string KeyColumnList => string.Join(", ", KeyColumns);

    private string InsertSql => $"INSERT INTO {Name} ({ColumnList}) VALUES ({Placeholders(Columns.Length)})";

    /// <summary>The next page of rows after a key, with values as they are written to PostgreSQL.</summary>
    /// <param name="database">The source or the target.</param>
    /// <param name="after">The last key; empty at the beginning.</param>
    /// <param name="cancellation">Interrupts the query.</param>
    public async Task<ImmutableArray<MovedRow>> ReadPageAfter(
        IDatabase database,
        ImmutableArray<object?> after,
        CancellationToken cancellation
    )
    {
        var where = after.IsEmpty ? "" : $"WHERE ({KeyColumnList}) > ({Placeholders(KeyColumns.Length)}) ";
        return await database.Read(
            new Statement($"SELECT {ColumnList} FROM {Name} {where}ORDER BY {KeyColumnList} LIMIT {PageSize}", after),
            row => new MovedRow([
                .. row.Values().Select((value, place) => MovedValue.Normalise(value, Columns[place].PostgresType)),
            ]),
            cancellation
        );
    }

    public Statement InsertStatement(MovedRow row) => new(InsertSql, row.Values);

    public ImmutableArray<object?> KeyOf(MovedRow row) =>
        [.. KeyColumns.Select(name => row.Values[Columns.Index().Single(it => it.Item.Name == name).Index])];

    public async Task<long> Count(IDatabase database, CancellationToken cancellation)
    {
        var counts = await database.Read(
            new Statement($"SELECT count(*) AS number FROM {Name}", []),
            row => row.Long("number"),
            cancellation
        );
        return counts[0];
    }

    private static string Placeholders(int count) =>
        string.Join(", ", Enumerable.Range(0, count).Select(it => $"@p{it}"));
}

/// <summary>The values of a row, in the order of the columns.</summary>
internal sealed record MovedRow(ImmutableArray<object?> Values);
