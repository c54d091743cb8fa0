namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>Lists the tables of a database, without those of a full-text index or an extension.</summary>
internal static class Tables
{
    private static readonly Statement sqlite = new(
        "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table' AND name NOT LIKE 'sqlite_%' ORDER BY name",
        []
    );

    private static readonly Statement postgres = new(
        """
        SELECT relname::text AS name FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE relkind IN ('r', 'p') AND n.nspname = current_schema()
          AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e')
        ORDER BY relname
        """,
        []
    );

    /// <summary>Their names in alphabetical order.</summary>
    public static async Task<ImmutableArray<string>> ListNames(IDatabase database, CancellationToken cancellation) =>
        await database.Read(database.Dialect == "sqlite" ? sqlite : postgres, row => row.Text("name"), cancellation);
}
