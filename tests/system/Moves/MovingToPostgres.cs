using System.Net;
using System.Text.Json;
using NetworkBackend.Tests.Backups;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Start;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Moves;

[Trait("Size", "long")]
[Collection(Server.Scripts)]
public class MovingToPostgres
{
    private const int Seed = 20240611;

    [PostgresFact]
    public async Task a_migration_to_postgres_changes_no_api_response()
    {
        await using var home = await CreateInstallation(300);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        IReadOnlyList<string> before;
        string cursor;
        await using (var server = await home.Start())
        {
            using var page = JsonDocument.Parse(await server.Client.GetStringAsync("/v1/changes?limit=7"));
            cursor = page.RootElement.GetProperty("next").GetString()!;
            before = await Answers.ReadAll(server, cursor);
            Assert.All(before, it => Assert.StartsWith("200", it, StringComparison.Ordinal));
            Assert.True(
                before.Count > 20 && before.Sum(it => it.Length) > 50_000,
                $"{before.Count} pages, {before.Sum(it => it.Length)} characters"
            );
            Assert.Equal(0, await server.Stop());
        }

        var (code, said) = await target.RunScript("migrate.sh", "--from", home.Folder, "--data", target.Folder);
        Assert.True(code == 0, said);
        Assert.Contains("The event log is intact: ", said, StringComparison.Ordinal);

        await using (var server = await target.Start())
        {
            Assert.Equal(before, await Answers.ReadAll(server, cursor));
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "later")).StatusCode);
            Assert.Equal(0, await server.Stop());
        }

        Assert.Equal(0, (await target.RunCommand("--verify")).Code);
        await AssertRefused(home, "This installation was migrated to PostgreSQL", "--port", "0");
        await AssertRefused(
            home,
            "This installation was already migrated",
            [.. target.Places[2..], "--move-to", target.Folder + "-other"]
        );
    }

    [PostgresFact]
    public async Task after_a_rollback_only_the_sqlite_installation_can_start()
    {
        await using var home = await CreateInstallation(3);
        await using var another = await CreateInstallation(3);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        var (code, said) = await home.RunCommand([.. target.Places[2..], "--move-to", target.Folder]);
        Assert.True(code == 0, said);
        await AssertRefused(another, "This installation was not migrated", [.. target.Places[2..], "--take-back"]);
        await using (var running = await target.Start())
        {
            await AssertRefused(
                home,
                "A server uses the PostgreSQL database: stop it",
                [.. target.Places[2..], "--take-back"]
            );
            Assert.Equal(0, await running.Stop());
        }

        (code, said) = await home.RunCommand([.. target.Places[2..], "--take-back"]);

        Assert.True(code == 0, said);
        await AssertRefused(target, "has returned to SQLite: start that one, and drop this database", "--port", "0");
        await using var server = await home.Start();
    }

    /// <summary>If it began anew each time it would never come to an end.</summary>
    [PostgresFact]
    public async Task a_migration_resumes_after_each_kill()
    {
        await using var home = await CreateInstallation(100);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        string[] move = [.. target.Places[2..], "--move-to", target.Folder];

        var kills = 0;
        for (var code = 137; code == 137; kills++)
        {
            (code, var said) = await home.RunUntilKilled("move-chunk", 4, move);
            Assert.True(code is 0 or 137 && kills < 20, said);
            if (kills == 0)
            {
                await AssertRefused(
                    home,
                    "This installation was migrated to PostgreSQL, or is being migrated",
                    "--port",
                    "0"
                );
                await AssertRefused(target, "This database contains an incomplete migration", "--port", "0");
            }
        }

        Assert.True(kills > 2, "it was killed in the middle");
        await using var server = await target.Start();
        Assert.Equal(HttpStatusCode.OK, (await server.Operator.GetAsync("/v1/keys")).StatusCode);
    }

    [PostgresFact]
    public async Task a_migration_killed_just_before_completion_is_finished_by_a_rerun()
    {
        await using var home = await CreateInstallation(5);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        string[] move = [.. target.Places[2..], "--move-to", target.Folder];
        Assert.Equal(137, (await home.RunUntilKilled("move-settled", 1, move)).Code);
        await AssertRefused(target, "This database contains an incomplete migration", "--port", "0");

        var (code, said) = await home.RunCommand(move);

        Assert.True(code == 0, said);
        await using var server = await target.Start();
    }

    [PostgresFact]
    public async Task a_migration_fails_when_a_table_differs_in_the_target()
    {
        await using var home = await CreateInstallation(30);
        foreach (
            var (tampering, table) in new[]
            {
                ("UPDATE update_row SET owner = 'kbt2' WHERE id = (SELECT max(id) FROM update_row)", "update_row"),
                ("DELETE FROM change WHERE seq = (SELECT max(seq) FROM change)", "change"),
                ("INSERT INTO organisation (id, kind) VALUES ('zz', 'centre')", "organisation"),
                ("UPDATE key_row SET issued = issued + interval '1 microsecond'", "key_row"),
            }
        )
        {
            await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
            string[] move = [.. target.Places[2..], "--move-to", target.Folder];
            Assert.Equal(137, (await home.RunUntilKilled("move-copied", 1, move)).Code);
            await Databases.Administer(target.Connection!, tampering);

            var (code, said) = await home.RunCommand(move);

            Assert.Equal(1, code);
            Assert.Contains($" of the table {table} differs between the two databases", said, StringComparison.Ordinal);
        }
    }

    [PostgresFact]
    public async Task a_migration_is_refused_into_a_database_with_tables_or_another_installations_migration()
    {
        await using var home = await CreateInstallation(3);
        await using var another = await CreateInstallation(3);
        await using var target = await Installation.CreateEmpty(DatabaseKind.Postgres);
        string[] move = [.. target.Places[2..], "--move-to", target.Folder];
        await Databases.Administer(target.Connection!, "CREATE TABLE mine (one integer)");
        await AssertRefused(home, "The PostgreSQL database has tables", move);
        await using (var unhindered = await home.Start())
        {
            await AssertRefused(home, "Another server uses the data folder", move);
            Assert.Equal(0, await unhindered.Stop());
        }

        await Databases.Administer(target.Connection!, "DROP TABLE mine");
        Assert.Equal(137, (await another.RunUntilKilled("move-chunk", 1, move)).Code);
        await AssertRefused(home, "The PostgreSQL database contains an incomplete migration", move);
        var (code, said) = await another.RunCommand(move);
        Assert.True(code == 0, said);
    }

    [PostgresFact]
    public async Task rolling_back_a_completed_migration_begins_a_new_epoch()
    {
        await using var home = await CreateInstallation(3);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        await AssertRefused(home, "This installation was not migrated", "--take-back");
        string cursor;
        await using (var server = await home.Start())
        {
            cursor = await Installation.ReadCursor(server);
            Assert.Equal(0, await server.Stop());
        }

        Assert.Equal(0, (await home.RunCommand([.. target.Places[2..], "--move-to", target.Folder])).Code);
        var (code, said) = await home.RunCommand("--take-back");
        Assert.True(code == 0, said);
        Assert.Contains("its next start begins a new epoch", said, StringComparison.Ordinal);

        await using var again = await home.Start();
        Assert.Equal(HttpStatusCode.Gone, (await again.Client.GetAsync(cursor)).StatusCode);
    }

    /// <summary>An installation with a story in it. Its secrets are in its folder.</summary>
    internal static async Task<Installation> CreateInstallation(int steps)
    {
        // The installation takes its folder away.
        var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await File.WriteAllTextAsync(Path.Combine(database.Folder, "journal.key"), database.Options.JournalKey);
        await using (var silo = await SiloHost.Start(database, SiloHost.DemoFile))
        {
            await new RandomStory(silo.Grains, Seed).Go(steps);
        }

        return new(DatabaseKind.Sqlite, database.Folder, null);
    }

    internal static async Task AssertRefused(Installation target, string sentence, params string[] switches)
    {
        var (code, said) = await target.RunCommand(switches);
        Assert.Equal(1, code);
        Assert.Contains(sentence, Assert.Single(said.Split('\n')), StringComparison.Ordinal);
    }
}
