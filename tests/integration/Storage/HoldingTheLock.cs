using NetworkBackend.Journals;
using Npgsql;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>All processes share one lock, so an append holds it for one round trip at most.</summary>
[Trait("Size", "rest")]
public class HoldingTheLock
{
    private const string Feed = "feed/f:all";
    private const int MaxBatchSize = 256;

    [PostgresFact]
    public async Task an_append_takes_two_round_trips_even_after_another_process_wrote()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using CountingRelay relay = new(database.Options.PostgresConnectionString!);
        await using var one = await Open(database.Options with { PostgresConnectionString = relay.Connection });
        await using var other = await Open(database);
        await other.Append(Published(2));
        await one.Append(Published(1));
        await other.Append(Published(3));
        relay.TakeCount();

        Assert.IsType<AppendResult.Appended>(await one.Append(Published(2, expected: 1)));

        Assert.Equal(2, relay.TakeCount());
        Assert.Null((await one.Verify()).Break);
    }

    [PostgresFact]
    public async Task appends_arriving_during_the_lock_wait_are_batched_and_the_next_batch_skips_the_read()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using CountingRelay relay = new(database.Options.PostgresConnectionString!);
        await using var one = await Open(database.Options with { PostgresConnectionString = relay.Connection });
        await using var other = await Open(database);
        await other.Append(Published(-1));
        await one.Append(Published(0));
        relay.TakeCount();

        var results = await Task.WhenAll(
            await BehindALock(database, one, [.. Enumerable.Range(1, MaxBatchSize + 10).Select(it => Published(it))])
        );

        Assert.Equal(3, relay.TakeCount());
        Assert.Equal(
            Enumerable.Range(1, MaxBatchSize + 10).Select(it => new AppendResult.Appended((2 * it) + 3)),
            results
        );
        Assert.Equal(
            [2, 2, 20, 2 * MaxBatchSize],
            await one.ReadNumbers("SELECT count(*) AS number FROM journal GROUP BY xmin::text ORDER BY 1")
        );
        Assert.Null((await one.Verify()).Break);
    }

    [PostgresTheory]
    [InlineData("UPDATE journal_head SET holder = 'another'")]
    [InlineData("UPDATE journal SET hash = 'another' WHERE position = (SELECT position FROM journal_head)")]
    [InlineData("UPDATE journal_head SET position = position - 1")]
    public async Task a_batch_sent_without_reading_fails_if_the_event_log_head_has_changed(string change)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var one = await Open(database);
        AppendRequest[] requests = [.. Enumerable.Range(1, MaxBatchSize + 1).Select(it => Published(it))];
        requests[^2] = requests[^2] with { ExtraStatements = [new(change, [])] };

        var results = await BehindALock(database, one, requests);

        Assert.IsType<AppendResult.Appended>(await results[^2]);
        await Assert.ThrowsAsync<StorageException>(() => results[^1]);
        Assert.Equal([2 * MaxBatchSize], await one.ReadNumbers("SELECT count(*) AS number FROM journal"));
    }

    [PostgresTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task a_batch_sent_without_reading_is_written_once_if_the_connection_breaks(bool isCommitted)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using CountingRelay relay = new(database.Options.PostgresConnectionString!);
        await using var one = await Open(database.Options with { PostgresConnectionString = relay.Connection });
        relay.CutAt("the last one"u8.ToArray(), afterCommit: isCommitted);

        // Without a command and an expected version, only the basis keeps it from being written twice.
        var last = Request(Feed, AppendRequest.AnyVersion) with
        {
            SharedEvents = [new(Feed, "the last one", "{}", Caller.System, _ => [])],
        };
        var result = (
            await BehindALock(database, one, [.. Enumerable.Range(1, MaxBatchSize).Select(it => Published(it)), last])
        )[^1];

        Assert.Equal(isCommitted, await Record.ExceptionAsync(() => result) is StorageException);
        Assert.Single(await one.Read(Feed), it => it.Type == "the last one");
        Assert.Null((await one.Verify()).Break);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task positions_and_hash_chain_stay_intact_when_two_busy_processes_interleave(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var one = await Open(database);
        await using var two = await Open(database);

        // Many callers keep the first process busy, so that it assumes to be alone.
        await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(caller =>
                    Task.Run(async () =>
                    {
                        for (var version = 0; version < 30; version++)
                        {
                            Assert.IsType<AppendResult.Appended>(
                                await (caller == 0 ? two : one).Append(Published(caller, version))
                            );
                        }
                    })
                )
        );

        Assert.Equal(
            Enumerable.Range(1, 600).Select(it => (long)it),
            await one.ReadNumbers("SELECT position AS number FROM journal ORDER BY position")
        );
        Assert.Equal(Enumerable.Range(1, 300).Select(it => (long)it), (await one.Read(Feed)).Select(it => it.Version));
        Assert.Null((await two.Verify()).Break);
    }

    /// <summary>Appends the first request while somebody else has the lock, and the others while it waits.</summary>
    private static async Task<Task<AppendResult>[]> BehindALock(
        FreshDatabase database,
        OpenStorage storage,
        AppendRequest[] requests
    )
    {
        await using NpgsqlConnection holder = new(
            new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString) { Pooling = false }.ToString()
        );
        await holder.OpenAsync();
        await using NpgsqlCommand hold = new("BEGIN; SELECT * FROM journal_head FOR UPDATE", holder);
        await hold.ExecuteNonQueryAsync();
        var first = storage.Append(requests[0]);
        await using NpgsqlCommand waiting = new(
            "SELECT count(*) FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))",
            holder
        );
        await Waiting.Until(async () => (long)(await waiting.ExecuteScalarAsync())! > 0);
        return [first, .. requests.Skip(1).Select(storage.Append)];
    }

    private static AppendRequest Published(int update, long expected = 0) =>
        Request($"update/u:{update}", expected, "published") with
        {
            SharedEvents = [new(Feed, "joined", "{}", Caller.System, _ => [])],
        };
}
