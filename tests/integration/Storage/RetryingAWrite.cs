using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>PostgreSQL ends a transaction of a server that stood still, or its connection breaks.</summary>
[Trait("Size", "rest")]
public class RetryingAWrite
{
    private const string Rows = "SELECT count(*) AS number FROM installation WHERE name = 'retried'";
    private int _attempts;

    [PostgresFact]
    public async Task an_append_is_retried_and_succeeds_after_a_lost_connection()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);
        await storage.Run("CREATE SEQUENCE attempts");
        Statement endsTheFirst = new("SELECT pg_terminate_backend(pg_backend_pid()) WHERE nextval('attempts') = 1", []);

        var result = await storage.Append(Request("update/u:1", 0) with { Events = [new("a", "{}", [endsTheFirst])] });

        Assert.Equal(new AppendResult.Appended(1), result);
        Assert.Equal([2], await storage.ReadNumbers("SELECT last_value AS number FROM attempts"));
        Assert.Null((await storage.Verify()).Break);
    }

    [PostgresFact]
    public async Task a_write_is_retried_after_a_stall_between_two_statements() =>
        await PausesOnce(session => session.RunScript("SELECT 1"));

    [PostgresFact]
    public async Task a_write_is_retried_after_a_stall_just_before_the_commit() =>
        await PausesOnce(_ => ValueTask.CompletedTask);

    [PostgresFact]
    public async Task a_write_is_retried_only_once_and_the_error_names_the_cause()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);

        var error = await Assert.ThrowsAsync<StorageException>(() =>
            storage.Database.WriteWithRetry(async session =>
            {
                _attempts++;
                return await session.Execute($"SELECT pg_terminate_backend(pg_backend_pid())");
            })
        );

        Assert.Equal((2, "storage.unavailable"), (_attempts, error.Code));
        Assert.Contains($"SQLSTATE {PostgresErrorCodes.AdminShutdown}", error.Message, StringComparison.Ordinal);
    }

    [PostgresFact]
    public async Task a_write_is_not_retried_if_the_connection_broke_during_the_commit()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);
        await storage.Run(
            """
            CREATE FUNCTION leave() RETURNS trigger LANGUAGE plpgsql
              AS $$ BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); PERFORM pg_sleep(60); RETURN NULL; END $$;
            CREATE CONSTRAINT TRIGGER leaving AFTER INSERT ON installation INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION leave()
            """
        );

        await Assert.ThrowsAsync<StorageException>(() =>
            storage.Database.WriteWithRetry(async session =>
            {
                await Insert(session);
                await session.Commit();
                return true;
            })
        );

        Assert.Equal(1, _attempts);
    }

    [PostgresFact]
    public async Task a_write_is_not_retried_after_a_statement_timeout()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);

        await Assert.ThrowsAsync<StorageException>(() =>
            storage.Database.WriteWithRetry(async session =>
            {
                await Insert(session);
                await session.RunScript("SET LOCAL statement_timeout = 10");
                return await session.Execute($"SELECT pg_sleep(60)");
            })
        );

        Assert.Equal(1, _attempts);
    }

    private async Task PausesOnce(Func<ISession, ValueTask> afterPause)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);

        await storage.Database.WriteWithRetry(async session =>
        {
            await Insert(session);
            if (_attempts == 1)
            {
                await PauseUntilEnded(session, storage);
            }

            await afterPause(session);
            await session.Commit();
            return true;
        });

        Assert.Equal(2, _attempts);
        Assert.Equal([1], await storage.ReadNumbers(Rows));
    }

    private static async Task PauseUntilEnded(ISession session, OpenStorage storage)
    {
        var backend = await session.Query(
            $"SELECT pg_backend_pid()::bigint AS pid, set_config('idle_in_transaction_session_timeout', '10', true)",
            row => row.Long("pid")
        );
        await Waiting.Until(async () =>
            !(await storage.ReadNumbers("SELECT pid::bigint AS number FROM pg_stat_activity")).Contains(backend[0])
        );
    }

    private async Task Insert(ISession session)
    {
        _attempts++;
        await session.Execute($"INSERT INTO installation (name, value) VALUES ('retried', 'yes')");
    }
}
