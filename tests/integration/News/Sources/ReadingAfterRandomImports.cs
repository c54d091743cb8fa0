using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Restores;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Sources;

/// <summary>A rebuild repeats a mistake in the mapping from events to rows, so the pages are read as well.</summary>
[Trait("Size", "long")]
public sealed class ReadingAfterRandomImports
{
    /// <summary>Leaves the rows as release 0.9.0 did: a revision that changed only the URL has none.</summary>
    private const string Damage = """
        DELETE FROM update_variant WHERE (update_id, revision) IN (
          SELECT v.update_id, v.revision FROM update_variant v
          JOIN update_variant p ON p.update_id = v.update_id AND p.revision = v.revision - 1 AND p.hash = v.hash
          JOIN update_row u ON u.id = v.update_id AND u.imported_from IS NOT NULL)
        """;

    [Theory, OnDatabases]
    public async Task every_page_answers_and_the_repaired_and_rebuilt_rows_are_equal(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var gateway = server.Gateway;
        var centre = await gateway.CreateCentre();
        Random random = new(Trials.Seed);
        await Live(
            new(gateway, centre, number: 0),
            [PostStep.NewText, PostStep.NewLink, PostStep.Tag, PostStep.NewText]
        );
        for (var number = 1; number <= Trials.Size(6, 30, 360); number++)
        {
            await Live(new(gateway, centre, number), random.GetItems(RandomPost.WeightedSteps, 6));
        }

        var rows = await NewsRows(gateway);
        var database = gateway.Services.GetRequiredService<IDatabase>();
        await Run(database, Damage);
        Assert.NotEqual(rows, await NewsRows(gateway));
        await Run(
            database,
            MigrationScript.LoadEmbedded(database.Dialect).Single(it => it.Name == "missing-variants").Sql
        );
        Assert.Equal(rows, await NewsRows(gateway));

        await gateway.Services.GetRequiredService<ReadModelRebuild>().Rebuild(default);
        Assert.Equal(rows, await NewsRows(gateway));
    }

    private static async Task Live(RandomPost post, PostStep[] steps)
    {
        await post.Import();
        foreach (var step in steps)
        {
            await post.Take(step);
            await post.AssertPagesAnswer();
        }
    }

    private static Task<bool> Run(IDatabase database, string script) =>
        database.RunInTransaction(async session =>
        {
            await session.RunScript(database.TranslateScript(script));
            await session.Commit();
            return true;
        });

    private static async Task<string[]> NewsRows(RunningGateway gateway)
    {
        var database = gateway.Services.GetRequiredService<IDatabase>();
        List<string> rows = [];
        foreach (
            var table in new UpdateDefinition().ReadModelTableNames.AddRange("feed_row", "feed_entry", "imported_key")
        )
        {
            Statement all = new($"SELECT * FROM {table}", []);
            rows.AddRange(await database.Read(all, row => $"{table}: {string.Join('|', row.Values())}", default));
        }

        return [.. rows.Order(StringComparer.Ordinal)];
    }
}
