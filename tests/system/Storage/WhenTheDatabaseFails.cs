using Microsoft.Data.Sqlite;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "long")]
public class WhenTheDatabaseFails
{
    private static readonly TimeSpan brief = TimeSpan.FromMilliseconds(400);

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_error_in_a_transaction_leaves_nothing_behind(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var wrong = new Statement("INSERT INTO no_such_table VALUES (1)", []);
        for (var i = 0; i < 10; i++)
        {
            await Assert.ThrowsAnyAsync<Exception>(() =>
                storage.Append(Request("update/u:1", i) with { Events = [new("a", "{}", [wrong])] })
            );
            await Assert.ThrowsAnyAsync<Exception>(() =>
                storage.Rows.Query($"SELECT nothing FROM nowhere", _ => 0, CancellationToken.None)
            );
            Assert.IsType<AppendResult.Appended>(await storage.Append(Request("update/u:1", i, "b")));
        }

        Assert.Equal([10], await storage.ReadNumbers("SELECT position AS number FROM journal_head"));
        Assert.Null((await storage.Verify()).Break);
    }

    [PostgresFact]
    public async Task reads_and_appends_reconnect_after_a_lost_connection()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a"));
        for (var i = 0; i < 5; i++)
        {
            await Databases.Administer(
                await Databases.SuperuserConnection(),
                $"SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = '{Name(database)}'"
            );

            Assert.Equal(i + 1, (await storage.Read("update/u:1")).Length);
            Assert.IsType<AppendResult.Appended>(await storage.Append(Request("update/u:1", i + 1, "b")));
        }
    }

    [PostgresFact]
    public async Task an_unreachable_database_gives_storage_unavailable_until_connections_are_allowed_again()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);
        await Databases.Administer(
            await Databases.SuperuserConnection(),
            $"ALTER DATABASE {Name(database)} ALLOW_CONNECTIONS false"
        );
        await Databases.Administer(
            await Databases.SuperuserConnection(),
            $"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{Name(database)}'"
        );

        Assert.Equal("storage.unavailable", await Refusal(() => storage.Append(Request("update/u:1", 0, "a"))));
        Assert.Equal("storage.unavailable", await Refusal(() => storage.Read("update/u:1")));
        await Databases.Administer(
            await Databases.SuperuserConnection(),
            $"ALTER DATABASE {Name(database)} ALLOW_CONNECTIONS true"
        );
        Assert.IsType<AppendResult.Appended>(await storage.Append(Request("update/u:1", 0, "a")));
        Assert.Single(await storage.Read("update/u:1"));
    }

    [PostgresFact]
    public async Task an_append_to_a_read_only_database_gives_storage_unavailable()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await (await Open(database)).DisposeAsync();
        await using var storage = await Open(database.Options);
        await Databases.Administer(
            await Databases.SuperuserConnection(),
            $"ALTER DATABASE {Name(database)} SET default_transaction_read_only = on"
        );
        await Databases.Administer(
            await Databases.SuperuserConnection(),
            $"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{Name(database)}'"
        );
        await Try(() => storage.Append(Request("update/u:1", 0, "a")));

        Assert.Equal("storage.unavailable", await Refusal(() => storage.Append(Request("update/u:1", 0, "a"))));
    }

    [PostgresFact]
    public async Task a_transaction_left_idle_by_a_paused_process_times_out_and_unblocks_appends()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var options = database.Options with { IdleTransactionTimeout = brief };
        await using var storage = await Open(database.Options);
        await using var paused = PostgresPool.ForWrites(options);
        await using var connection = await paused.DataSource.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        await using var update = new NpgsqlCommand(
            "UPDATE journal_head SET position = position + 1",
            connection,
            transaction
        );
        await update.ExecuteNonQueryAsync();

        var result = await storage.Append(Request("update/u:1", 0, "a"));

        Assert.Equal(new AppendResult.Appended(1), result);
        await Assert.ThrowsAnyAsync<NpgsqlException>(() => transaction.CommitAsync());
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_lock_timeout_gives_storage_unavailable_and_appends_resume_after_the_release(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(
            database.Options with
            {
                LockTimeout = brief,
                StatementTimeout = TimeSpan.FromSeconds(2),
            }
        );
        await using (await Hold(database))
        {
            Assert.Equal("storage.unavailable", await Refusal(() => storage.Append(Request("update/u:1", 0, "a"))));
            Assert.Empty(await storage.Read("update/u:1"));
        }

        Assert.IsType<AppendResult.Appended>(await storage.Append(Request("update/u:1", 0, "a")));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task cancelling_a_queued_append_drops_only_the_cancelled_append(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        using var leaving = new CancellationTokenSource();
        Task<AppendResult> taken,
            left,
            stayed;
        await using (await Hold(database))
        {
            taken = storage.Events.Append(Request("update/u:1", 0, "a"), leaving.Token);
            await Task.Delay(200); // The loop has taken the first one and waits for the lock; there is nothing to wait on that would show it.
            left = storage.Events.Append(Request("update/u:2", 0, "a"), leaving.Token);
            stayed = storage.Append(Request("update/u:3", 0, "a"));
            await leaving.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => left);
        }

        Assert.Equal(new AppendResult.Appended(1), await taken);
        Assert.Equal(new AppendResult.Appended(2), await stayed);
        Assert.Empty(await storage.Read("update/u:2"));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_full_disk_refuses_appends_loses_nothing_and_recovers_once_space_is_freed(DatabaseKind kind)
    {
        var disk = await SmallDisk.Mount(kind);
        await using (disk)
        {
            await using var database = await disk.CreateDatabase();
            await using var storage = await Open(database);
            var noise = new byte[30_000];
            new Random(4711).NextBytes(noise);
            var big = Convert.ToBase64String(noise);
            var version = 0;
            while (
                await Try(() =>
                    storage.Append(
                        Request("update/u:1", version, "a") with
                        {
                            Texts = [StoredTextFactory.ToStored($"{version}", big)],
                        }
                    )
                ) is AppendResult.Appended
            )
            {
                version++;
            }

            Assert.True(version > 10);
            Assert.Equal(
                "storage.full",
                await Refusal(() =>
                    storage.Append(
                        Request("update/u:1", version, "a") with
                        {
                            Texts = [StoredTextFactory.ToStored($"{version}", big)],
                        }
                    )
                )
            );
            Assert.Equal(version, (await storage.Read("update/u:1")).Length);
            Assert.Null((await storage.Verify()).Break);
            disk.MakeRoom();
            Assert.IsType<AppendResult.Appended>(
                await storage.Append(
                    Request("update/u:1", version, "a") with
                    {
                        Texts = [StoredTextFactory.ToStored($"{version}", big)],
                    }
                )
            );
            Assert.Equal(version + 1, (await storage.Read("update/u:1")).Length);
        }
    }

    private static string? Name(FreshDatabase database) =>
        new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString).Database;

    /// <summary>Somebody else holds what every append needs, until disposed.</summary>
    private static async Task<IAsyncDisposable> Hold(FreshDatabase database)
    {
        System.Data.Common.DbConnection connection =
            database.Kind == DatabaseKind.Sqlite
                ? new SqliteConnection($"Data Source={database.Folder}/network.db;Pooling=false")
                : new NpgsqlConnection(
                    new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString)
                    {
                        Pooling = false,
                    }.ToString()
                );
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText =
            database.Kind == DatabaseKind.Sqlite ? "BEGIN IMMEDIATE" : "BEGIN; SELECT * FROM journal_head FOR UPDATE";
        await command.ExecuteNonQueryAsync();
        return connection;
    }

    private static async Task<AppendResult?> Try(Func<Task<AppendResult>> append)
    {
        try
        {
            return await append();
        }
        catch (StorageException)
        {
            return null;
        }
    }

    private static async Task<string> Refusal(Func<Task> act) => (await Assert.ThrowsAsync<StorageException>(act)).Code;
}
