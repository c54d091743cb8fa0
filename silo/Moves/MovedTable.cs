using System.Collections.Immutable;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Moves;

/// <summary>A column and PostgreSQL's name of its type.</summary>
internal sealed record MovedColumn(string Name, string Type);

/// <summary>A table that is copied in the order of its key.</summary>
internal sealed record MovedTable(string Name, ImmutableArray<MovedColumn> Columns, ImmutableArray<string> Key)
{
    private const int UsualRows = 500;

    /// <summary>For tables with pictures and parts of files, so that a page of rows takes some megabytes.</summary>
    private const int LargeRows = 16;

    private int RowsAtOnce => Columns.Any(it => it.Type == "bytea") ? LargeRows : UsualRows;

    private string Names => string.Join(", ", Columns.Select(it => it.Name));

    private string KeyNames => string.Join(", ", Key);

    private string Insert => $"INSERT INTO {Name} ({Names}) VALUES ({Places(Columns.Length)})";

    /// <summary>The next page of rows after a key, with values as they are written to PostgreSQL.</summary>
    /// <param name="database">The source or the target.</param>
    /// <param name="after">The last key; empty at the beginning.</param>
    /// <param name="cancellation">Interrupts the query.</param>
    public async Task<ImmutableArray<MovedRow>> Next(
        IDatabase database,
        ImmutableArray<object?> after,
        CancellationToken cancellation
    )
    {
        var where = after.IsEmpty ? "" : $"WHERE ({KeyNames}) > ({Places(Key.Length)}) ";
        return await database.Read(
            new($"SELECT {Names} FROM {Name} {where}ORDER BY {KeyNames} LIMIT {RowsAtOnce}", after),
            row => new MovedRow([.. row.Values().Select((value, place) => MovedValue.Of(value, Columns[place].Type))]),
            cancellation
        );
    }

    public Statement Insertion(MovedRow row) => new(Insert, row.Values);

    public ImmutableArray<object?> KeyOf(MovedRow row) =>
        [.. Key.Select(name => row.Values[Columns.Index().Single(it => it.Item.Name == name).Index])];

    public async Task<long> Count(IDatabase database, CancellationToken cancellation)
    {
        var counts = await database.Read(
            new($"SELECT count(*) AS number FROM {Name}", []),
            row => row.Long("number"),
            cancellation
        );
        return counts[0];
    }

    private static string Places(int count) => string.Join(", ", Enumerable.Range(0, count).Select(it => $"@p{it}"));
}

/// <summary>The values of a row, in the order of the columns.</summary>
internal sealed record MovedRow(ImmutableArray<object?> Values);
