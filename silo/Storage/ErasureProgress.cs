using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Knows up to which <see cref="Erasure"/> PostgreSQL's tables were rewritten. A rewrite gives a table a new file, so
/// it counts whoever ran it, also while no server was running.
/// </summary>
internal static class ErasureProgress
{
    /// <summary>The row of the table <c>installation</c> in which release 0.6.0 kept its progress.</summary>
    private const string EarlierRow = "erased-from-files";

    /// <summary>The file of each table in <c>@p0</c>, and the number of the last erasure that has left it.</summary>
    private const string Current = """
        SELECT t.name, f.filenode::bigint AS filenode,
          coalesce(CASE WHEN r.filenode = f.filenode::bigint THEN r.removed ELSE r.removable END, 0) AS removed
        FROM unnest(@p0) AS t (name)
        CROSS JOIN pg_relation_filenode(t.name::regclass) AS f (filenode)
        LEFT JOIN table_rewrite r ON r.name = t.name
        """;

    /// <summary>Erasures from before they were listed are numbered from 1, and not by their time.</summary>
    private const long FirstTimedNumber = 1_000_000_000_000;

    /// <summary>After this time a whole night has passed, also when the clocks go back.</summary>
    private static readonly TimeSpan overdueAfter = TimeSpan.FromHours(26);

    private static readonly string[] tables = [.. PostgresErasurePurger.ErasableTables];

    /// <summary>Records that each rewrite that ends from now on removes the erasures up to this number.</summary>
    /// <returns>The files that have to be replaced for that.</returns>
    public static Task<ImmutableArray<TableFile>> RecordErasuresCoveredByRewrite(IDatabase database, long number) =>
        database.RunInTransaction(async session =>
        {
            // Otherwise a slow silo could store an outdated file, which would look like a rewrite.
            await session.RunScript("LOCK TABLE table_rewrite IN EXCLUSIVE MODE");
            Statement mark = new(
                $"""
                INSERT INTO table_rewrite (name, filenode, removed, removable)
                SELECT name, filenode, removed, @p1 FROM ({Current}) AS files
                ON CONFLICT (name) DO UPDATE SET filenode = excluded.filenode, removed = excluded.removed,
                  removable = greatest(table_rewrite.removable, excluded.removable)
                RETURNING name, filenode
                """,
                [tables, number]
            );
            var files = await session.Query([mark], TableFile.Of);
            await session.Commit();
            return files;
        });

    public static ValueTask<ImmutableArray<TableFile>> ReadTableFiles(
        IDatabase database,
        CancellationToken cancellation
    ) => database.Read(new Statement($"{Current} ORDER BY t.name", [tables]), TableFile.Of, cancellation);

    /// <summary>It goes by the database's clock, as the numbers do.</summary>
    public static async Task<ErasureBacklog> ReadBacklog(IDatabase database, CancellationToken cancellation)
    {
        var rows = await database.Read(
            new Statement(
                $"""
                SELECT count(*) AS waiting, now() AS now,
                  to_timestamp(min(number) FILTER (WHERE number >= @p1) / 1000000) AS oldest
                FROM erasure WHERE number > greatest(
                  (SELECT min(removed) FROM ({Current}) AS files),
                  (SELECT value::bigint FROM installation WHERE name = @p2))
                """,
                [tables, FirstTimedNumber, EarlierRow]
            ),
            row => new ErasureBacklog(
                row.Long("waiting"),
                row.TimeOrNull("oldest"),
                row.Time("now") - row.TimeOrNull("oldest") > overdueAfter
            ),
            cancellation
        );
        return rows[0];
    }
}

/// <summary>A table of PostgreSQL, and the number of its file.</summary>
internal sealed record TableFile(string Table, long Filenode)
{
    public static TableFile Of(DatabaseRow row) => new(row.Text("name"), row.Long("filenode"));
}
