using System.Net;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Start;

/// <summary>The start that only makes the database ready.</summary>
[Trait("Size", "long")]
public class PreparingADatabase
{
    private const string Nothing = "Nothing to do: the database is ready for this version.";

    [Theory, OnDatabases]
    public async Task prepare_migrates_an_empty_database_and_a_second_run_has_nothing_to_do(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);

        Assert.StartsWith(
            "Applied the schema migration 0001-journal.\n",
            await Prepares(database),
            StringComparison.Ordinal
        );
        Assert.Equal(Nothing, await Prepares(database));
        await using var server = await Server.StartOn(database);
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
    }

    [Theory, OnDatabases]
    public async Task prepare_runs_a_due_read_model_rebuild_and_prints_its_progress(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using (var server = await Server.StartOn(database))
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
            Assert.Equal(0, await server.Stop());
        }

        await Change(
            database,
            $"DELETE FROM centre_row; INSERT INTO installation (name, value) VALUES ('{ReadModelRebuild.Due}', '1')"
        );

        Assert.Equal(
            [
                "Rebuilding the read model and the search index.",
                "[                                        ] 0 of 2 events",
                "[########################################] 2 of 2 events",
                "Rebuilt the read model.",
                "The database is ready for this version.",
            ],
            (await Prepares(database)).Split('\n')
        );
        Assert.Equal(Nothing, await Prepares(database));
        await using var again = await Server.StartOn(database);
        Assert.Contains("kbt", await again.Client.GetStringAsync("/v1/centres"), StringComparison.Ordinal);
    }

    [Theory, OnDatabases]
    public async Task prepare_is_refused_while_a_standalone_server_runs(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using var server = await Server.StartOn(database);
        await using var preparing = Server.Begin([.. Server.Places(database), "--prepare"]);

        Assert.Equal((1, ""), (await preparing.WaitForExit(), preparing.Output));
        Assert.StartsWith(
            "Another server uses ",
            Assert.Single(preparing.Errors.Split('\n')),
            StringComparison.Ordinal
        );
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
    }

    /// <summary>The epoch begins with the start: if both began one, followers would read everything twice.</summary>
    [Theory, OnDatabases]
    public async Task prepare_with_the_restored_option_leaves_the_new_epoch_to_the_next_start(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await (await Server.StartOn(database)).DisposeAsync();
        var before = await Epoch(database);

        Assert.Equal(Nothing, await Prepares(database, "--restored"));
        Assert.Equal(before, await Epoch(database));
        await (await Server.StartOn(database, "--restored")).DisposeAsync();
        Assert.NotEqual(before, await Epoch(database));
    }

    [Theory, OnDatabases]
    public async Task prepare_is_refused_on_an_older_copy_without_the_restored_option(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using (var server = await Server.StartOn(database))
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
            Assert.Equal(0, await server.Stop());
        }

        await Change(
            database,
            "DELETE FROM journal WHERE position = (SELECT position FROM journal_head); UPDATE journal_head SET position = position - 1"
        );
        await using var preparing = Server.Begin([.. Server.Places(database), "--prepare"]);

        Assert.Equal((1, ""), (await preparing.WaitForExit(), preparing.Output));
        Assert.Contains(
            "start once with --restored",
            Assert.Single(preparing.Errors.Split('\n')),
            StringComparison.Ordinal
        );
    }

    private static async Task<string> Prepares(FreshDatabase database, params string[] switches)
    {
        await using var preparing = Server.Begin([.. Server.Places(database), "--prepare", .. switches]);
        Assert.Equal((0, ""), (await preparing.WaitForExit(), preparing.Errors));
        return preparing.Output;
    }

    private static async Task<string> Epoch(FreshDatabase database)
    {
        await using var connected = OpenStorage.Connect(database.Options);
        return await connected.RunInTransaction(async session =>
            (
                await session.Query($"SELECT value FROM installation WHERE name = {"epoch"}", row => row.Text("value"))
            ).Single()
        );
    }

    private static async Task Change(FreshDatabase database, string sql)
    {
        await using var connected = OpenStorage.Connect(database.Options);
        await connected.RunScript(sql);
    }
}
