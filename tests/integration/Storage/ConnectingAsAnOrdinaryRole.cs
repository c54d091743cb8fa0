using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

public class ConnectingAsAnOrdinaryRole
{
    [PostgresFact]
    public async Task reads_and_writes_stay_within_the_databases_connection_limit()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var name = new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString).Database;
        await Databases.Administer(await Databases.SuperuserConnection(), $"ALTER DATABASE {name} CONNECTION LIMIT 12");
        await using var storage = await OpenStorage.Open(database.Options with { IsSingleProcess = true });
        Assert.Equal(
            [0],
            await storage.ReadNumbers(
                "SELECT count(*) AS number FROM pg_roles WHERE rolname = current_user AND (rolsuper OR rolcreatedb OR rolcreaterole)"
            )
        );

        await Task.WhenAll(
            Enumerable
                .Range(0, 24)
                .Select(async number =>
                {
                    await storage.ReadNumbers("SELECT 1::bigint AS number FROM pg_sleep(0.02)");
                    await storage.Append(OpenStorage.Request($"update/u:{number}", 0, "a"));
                })
        );

        Assert.Equal([24], await storage.ReadNumbers("SELECT count(*) AS number FROM journal"));
        Assert.Equal(
            3,
            new NpgsqlConnectionStringBuilder(storage.Database.OrleansDataSource!.ConnectionString).MaxPoolSize
        );
    }

    [PostgresFact]
    public async Task every_pool_sets_its_lock_timeout_per_session_without_startup_options()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Postgres);
        var options = database.Options;
        foreach (
            var made in new[]
            {
                PostgresPool.ForReads(options),
                PostgresPool.ForWrites(options),
                PostgresPool.ForLocks(options),
            }
        )
        {
            await using var pool = made;
            await using var command = pool.DataSource.CreateCommand(
                "SELECT setting || ' ' || source FROM pg_settings WHERE name = 'lock_timeout'"
            );

            Assert.Equal("90000 session", await command.ExecuteScalarAsync());
            Assert.Null(new NpgsqlConnectionStringBuilder(pool.ConnectionString).Options);
        }
    }
}
