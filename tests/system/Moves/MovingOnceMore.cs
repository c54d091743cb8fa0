using System.Net;
using NetworkBackend.Tests.Backups;
using Npgsql;
using static NetworkBackend.Tests.Moves.MovingToPostgres;

namespace NetworkBackend.Tests.Moves;

/// <summary>After a restore, after a move that was taken back, and after one that was not ended.</summary>
[Trait("Size", "long")]
public class MovingOnceMore
{
    [PostgresFact]
    public async Task a_second_migration_after_a_rollback_is_refused_until_the_server_has_started_once()
    {
        await using var home = await CreateInstallation(3);
        await using var first = await Installation.Nonexistent(DatabaseKind.Postgres);
        await using var second = await Installation.Nonexistent(DatabaseKind.Postgres);
        await Succeeds(home, To(first));
        string cursor;
        await using (var server = await first.Start())
        {
            cursor = await Installation.ReadCursor(server);
            Assert.Equal(0, await server.Stop());
        }

        await Succeeds(home, "--take-back");
        await AssertRefused(home, "start the server once, stop it, and migrate then", To(second));
        await using (var server = await home.Start())
        {
            Assert.Equal(0, await server.Stop());
        }

        await Succeeds(home, To(second));
        await using var moved = await second.Start();
        Assert.Equal(HttpStatusCode.Gone, (await moved.Client.GetAsync(cursor)).StatusCode);
    }

    [PostgresFact]
    public async Task a_migration_after_a_restore_is_refused_until_the_new_epoch_has_begun()
    {
        await using var home = await CreateInstallation(3);
        await Starts(home);
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        await Succeeds(home, "--backup-to", backup, "--with-secrets");
        await using var restored = await Installation.Nonexistent(DatabaseKind.Sqlite);
        await Succeeds(restored, "--real-server", "--restore-from", backup);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);

        await AssertRefused(restored, "start the server once, stop it, and migrate then", To(target));

        File.Delete(Path.Combine(restored.Folder, "restored.due"));
        await AssertRefused(restored, "its new epoch has not begun", To(target));
    }

    [PostgresFact]
    public async Task an_abandoned_migration_target_can_be_neither_started_nor_resumed()
    {
        await using var home = await CreateInstallation(3);
        await using var first = await Installation.Nonexistent(DatabaseKind.Postgres);
        await using var second = await Installation.Nonexistent(DatabaseKind.Postgres);
        Assert.Equal(137, (await home.RunUntilKilled("move-chunk", To(first))).Code);
        await Succeeds(home, To(second));
        await Starts(second);

        await AssertRefused(home, "The PostgreSQL database contains an incomplete migration", To(first));

        await AssertRefused(first, "This database contains an incomplete migration", "--port", "0");
    }

    [PostgresFact]
    public async Task rolling_back_an_incomplete_migration_keeps_change_cursors_valid()
    {
        await using var home = await CreateInstallation(3);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        string cursor;
        await using (var server = await home.Start())
        {
            cursor = await Installation.ReadCursor(server);
            Assert.Equal(0, await server.Stop());
        }

        Assert.Equal(137, (await home.RunUntilKilled("move-copied", To(target))).Code);
        await Succeeds(home, "--take-back");

        await using (var server = await home.Start())
        {
            Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync(cursor)).StatusCode);
            Assert.Equal(0, await server.Stop());
        }

        await AssertRefused(home, "The PostgreSQL database contains an incomplete migration", To(target));
    }

    [PostgresFact]
    public async Task a_migration_refused_for_missing_privileges_leaves_the_sqlite_installation_usable()
    {
        await using var home = await CreateInstallation(3);
        await using var target = await Installation.CreateEmpty(DatabaseKind.Postgres);
        var stranger = $"stranger_{target.DatabaseName}";
        await Databases.Administer(
            await Databases.SuperuserConnection(),
            $"CREATE ROLE {stranger} LOGIN PASSWORD 'stranger'"
        );
        try
        {
            var connection = new NpgsqlConnectionStringBuilder(target.Connection)
            {
                Username = stranger,
                Password = "stranger",
            }.ToString();

            await AssertRefused(
                home,
                $"run GRANT ALL ON SCHEMA public TO {stranger}",
                "--database",
                connection,
                "--move-to",
                target.Folder + "-moved"
            );

            await Starts(home);
        }
        finally
        {
            await Databases.Administer(await Databases.SuperuserConnection(), $"DROP ROLE {stranger}");
        }
    }

    private static string[] To(Installation target) => [.. target.Places[2..], "--move-to", target.Folder];

    private static async Task Succeeds(Installation home, params string[] switches)
    {
        var (code, said) = await home.RunCommand(switches);
        Assert.True(code == 0, said);
    }

    private static async Task Starts(Installation home)
    {
        await using var server = await home.Start();
        Assert.Equal(0, await server.Stop());
    }
}
