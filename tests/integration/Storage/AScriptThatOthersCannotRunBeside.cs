using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>Several silos are on the database, and one of them is of a newer release.</summary>
[Trait("Size", "rest")]
public class AScriptThatOthersCannotRunBeside
{
    private static readonly MigrationScript plain = new(901, "plain", "CREATE TABLE plain (id {text} PRIMARY KEY);");
    private static readonly MigrationScript rebuilding = new(
        902,
        "rebuilding",
        "-- rebuild\nCREATE TABLE rebuilding (id {text} PRIMARY KEY);"
    );
    private static readonly MigrationScript higher = new(
        903,
        "higher",
        $"-- form {Migrations.Form + 1}\nCREATE TABLE higher (id {{text}} PRIMARY KEY);"
    );

    [PostgresFact]
    public async Task an_exclusive_migration_is_refused_while_older_servers_run_and_applied_afterwards()
    {
        foreach (var script in new[] { rebuilding, higher })
        {
            await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
            await using (var running = await Open(database))
            {
                await using var newer = await Newer.On(database);

                var refused = await Assert.ThrowsAsync<StartRefusedException>(() => newer.Apply(script));

                Assert.Contains(
                    $"{script.Number}-{script.Name} cannot be applied while older servers run: stop every server on this PostgreSQL database first. Other servers: 1, on 127.0.0.1.",
                    refused.Message,
                    StringComparison.Ordinal
                );
                Assert.IsType<AppendResult.Appended>(await running.Append(Request("update/u:1", 0, "a")));
            }

            await using var alone = await Newer.On(database);
            Assert.Equal((script.Number, false), await alone.Apply(script));
        }
    }

    [PostgresFact]
    public async Task an_ordinary_migration_is_applied_while_older_servers_run()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var running = await Open(database);
        await using var newer = await Newer.On(database);

        Assert.Equal((plain.Number, false), await newer.Apply(plain));
    }

    [PostgresFact]
    public async Task an_exclusive_migration_succeeds_when_several_newer_servers_start_concurrently()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var newer = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Newer.On(database)));

        var found = await Task.WhenAll(newer.Select(it => it.Apply(rebuilding, patience: 10)));

        Assert.All(found, it => Assert.Equal((rebuilding.Number, false), it));
        foreach (var one in newer)
        {
            await one.DisposeAsync();
        }
    }

    [PostgresFact]
    public async Task an_exclusive_migration_waits_for_an_older_server_to_stop()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var running = await Open(database);
        await using var newer = await Newer.On(database);

        var applying = newer.Apply(rebuilding, patience: 30);
        await Task.Delay(300); // There is nothing to wait on that would show that it waits.
        Assert.False(applying.IsCompleted);
        await running.DisposeAsync();

        Assert.Equal((rebuilding.Number, false), await applying);
    }

    /// <summary>A silo of a newer release that starts.</summary>
    private sealed class Newer(IDatabase database, IProcessLock heldLock) : IAsyncDisposable
    {
        public static async Task<Newer> On(FreshDatabase fresh)
        {
            var database = Connect(fresh.Options);
            return new(database, (await database.TryTakeProcessLock(alone: false, CancellationToken.None))!);
        }

        public Task<(int Version, bool Fresh)> Apply(MigrationScript script, int patience = 0)
        {
            ImmutableArray<MigrationScript> scripts = [.. MigrationScript.LoadEmbedded(database.Dialect), script];
            return new Migrations(database, scripts, TestClock.Provider)
            {
                OtherServersStopTimeout = TimeSpan.FromSeconds(patience),
            }.ApplyMissing();
        }

        public async ValueTask DisposeAsync()
        {
            await heldLock.DisposeAsync();
            await database.DisposeAsync();
        }
    }
}
