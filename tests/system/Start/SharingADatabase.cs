using System.Net;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Tests.Start;

/// <summary>A process that is no member of a cluster is the only one on a PostgreSQL database.</summary>
[Trait("Size", "long")]
public class SharingADatabase
{
    [PostgresTheory, MemberData(nameof(Databases.OnlyPostgres), MemberType = typeof(Databases))]
    public async Task a_second_server_on_the_same_database_is_refused_until_the_first_is_gone(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using var first = await Server.StartOn(database);
        await using (var second = Server.Begin(Elsewhere(database)))
        {
            Assert.Equal(1, await second.WaitForExit());
            Assert.StartsWith("Another server uses this PostgreSQL database", second.Errors, StringComparison.Ordinal);
        }

        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(first.Operator, "kbt")).StatusCode);
        await first.Kill();
        await using var next = await Server.StartOn(database);
        Assert.Equal(HttpStatusCode.OK, (await next.Client.GetAsync("/v1/centres/kbt")).StatusCode);
    }

    [PostgresTheory, MemberData(nameof(Databases.OnlyPostgres), MemberType = typeof(Databases))]
    public async Task a_server_exits_when_another_takes_over_its_database(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using var server = await Server.StartOn(database);
        await using var other = NpgsqlDataSource.Create(
            new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString) { Pooling = false }
        );
        await using var waiting = await other.OpenConnectionAsync();
        await using var takes = new NpgsqlCommand($"SELECT pg_advisory_lock({PostgresDialect.ProcessLock})", waiting)
        {
            CommandTimeout = 60,
        };
        var taken = takes.ExecuteNonQueryAsync();
        await using var ends = other.CreateCommand(
            $"SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND granted AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
        );

        while (!taken.IsCompleted)
        {
            await ends.ExecuteNonQueryAsync();
            await Task.WhenAny(taken, Task.Delay(200));
        }

        Assert.Equal(1, await server.WaitForExit());
        Assert.Contains("This server stops, and writes nothing more", server.Errors, StringComparison.Ordinal);
        Assert.Contains(
            "Another server has taken over the database, so this one has stopped.",
            server.Errors,
            StringComparison.Ordinal
        );
    }

    /// <summary>The data folder is another one: nobody shares that.</summary>
    private static string[] Elsewhere(FreshDatabase database) =>
        [
            "--data",
            Databases.CreateFolder(),
            "--journal-key",
            database.Options.JournalKey!,
            "--database",
            database.Options.PostgresConnectionString!,
            "--port",
            "0",
            "--empty",
        ];
}
