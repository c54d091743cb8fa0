using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Moves;

/// <summary>Finds the tables to copy: all except those that each database creates with its own SQL.</summary>
internal static class MovedTables
{
    private static readonly ImmutableHashSet<string> made = ["schema_script", "orleansquery"];

    /// <summary>The tables in order, with PostgreSQL's columns and keys.</summary>
    /// <exception cref="StartRefusedException">The two databases have different tables or columns.</exception>
    public static async Task<ImmutableArray<MovedTable>> Discover(
        IDatabase source,
        IDatabase target,
        CancellationToken cancellation
    )
    {
        var names = await ReadNamesOfCopiedTables(target, cancellation);
        var strange = names.ToHashSet(StringComparer.Ordinal);
        strange.SymmetricExceptWith(await ReadNamesOfCopiedTables(source, cancellation));
        if (strange.Count > 0)
        {
            throw new StartRefusedException(
                $"The table {strange.Order(StringComparer.Ordinal).First()} exists in only one of the two databases: migrate with the newest version that has run on the SQLite file."
            );
        }

        var tables = ImmutableArray.CreateBuilder<MovedTable>();
        foreach (var name in names)
        {
            var table = new MovedTable(
                name,
                await ReadColumns(target, name, cancellation),
                await ReadPrimaryKey(target, name, cancellation)
            );
            await DemandSameColumns(source, table, cancellation);
            tables.Add(table);
        }

        return tables.ToImmutable();
    }

    private static async Task<ImmutableArray<string>> ReadNamesOfCopiedTables(
        IDatabase database,
        CancellationToken cancellation
    ) =>
        [
            .. (await Tables.ListNames(database, cancellation)).Where(it =>
                !made.Contains(it.ToLowerInvariant()) && !StartObstacle.TableNames.Contains(it)
            ),
        ];

    private static async Task<ImmutableArray<MovedColumn>> ReadColumns(
        IDatabase target,
        string table,
        CancellationToken cancellation
    ) =>
        await target.Read(
            Statement.Of(
                $"""
                SELECT column_name::text AS name, data_type::text AS type FROM information_schema.columns
                WHERE table_schema = current_schema() AND table_name = {table} AND is_generated = 'NEVER' ORDER BY ordinal_position
                """
            ),
            row => new MovedColumn(row.Text("name"), row.Text("type")),
            cancellation
        );

    private static async Task<ImmutableArray<string>> ReadPrimaryKey(
        IDatabase target,
        string table,
        CancellationToken cancellation
    )
    {
        var key = await target.Read(
            Statement.Of(
                $"""
                SELECT a.attname::text AS name FROM pg_index i CROSS JOIN LATERAL unnest(i.indkey) WITH ORDINALITY AS k (number, place)
                JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = k.number
                WHERE i.indisprimary AND i.indrelid = to_regclass({table}) ORDER BY k.place
                """
            ),
            row => row.Text("name"),
            cancellation
        );
        return key.IsEmpty ? throw new InvalidOperationException($"the table {table} has no primary key") : key;
    }

    private static async Task DemandSameColumns(IDatabase source, MovedTable table, CancellationToken cancellation)
    {
        var known = await source.Read(
            Statement.Of($"SELECT name FROM pragma_table_info({table.Name})"),
            row => row.Text("name"),
            cancellation
        );
        if (
            !known
                .Order(StringComparer.Ordinal)
                .SequenceEqual(table.Columns.Select(it => it.Name).Order(StringComparer.Ordinal))
        )
        {
            throw new StartRefusedException(
                $"The table {table.Name} has other columns in the SQLite file: migrate with the newest version that has run on it."
            );
        }
    }
}
