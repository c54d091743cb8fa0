using NetworkBackend.Silo.Moves;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Moves;

[Trait("Size", "rest")]
public class WhatIsMoved
{
    [PostgresFact]
    public async Task a_database_move_covers_all_but_two_system_tables_and_refuses_a_schema_mismatch()
    {
        await using var source = await Both(DatabaseKind.Sqlite);
        await using var target = await Both(DatabaseKind.Postgres);

        var moved = (await MovedTables.Discover(source.Database, target.Database, CancellationToken.None))
            .Select(it => it.Name)
            .ToList();

        Assert.Contains("journal", moved);
        Assert.Equal(
            ["orleansquery", "schema_script"],
            (await Tables.ListNames(target.Database, CancellationToken.None))
                .Except(moved)
                .Order(StringComparer.Ordinal)
        );
        await source.Run("CREATE TABLE later (id TEXT PRIMARY KEY, what TEXT)");
        await AssertRefused(source, target, "The table later exists in only one of the two databases");
        await target.Run("CREATE TABLE later (id text PRIMARY KEY)");
        await AssertRefused(source, target, "The table later has other columns in the SQLite file");
        await target.Run("ALTER TABLE later ADD COLUMN what text");
        Assert.Contains(
            "later",
            (await MovedTables.Discover(source.Database, target.Database, CancellationToken.None)).Select(it => it.Name)
        );
    }

    /// <summary>Nothing counts on beside the rows: with a sequence, a move would have to set it.</summary>
    [PostgresFact]
    public async Task the_postgres_schema_has_no_sequences_for_a_move_to_miss()
    {
        await using var target = await Both(DatabaseKind.Postgres);

        Assert.Equal([0], await target.ReadNumbers("SELECT count(*) AS number FROM pg_sequences"));
    }

    private static async Task<OpenStorage> Both(DatabaseKind kind) =>
        await OpenStorage.Open(await Databases.CreateWithSchema(kind));

    private static async Task AssertRefused(OpenStorage source, OpenStorage target, string sentence)
    {
        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            MovedTables.Discover(source.Database, target.Database, CancellationToken.None)
        );
        Assert.Contains(sentence, refused.Message, StringComparison.Ordinal);
    }
}
