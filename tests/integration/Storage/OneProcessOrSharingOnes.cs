using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "rest")]
public class OneProcessOrSharingOnes
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(30);

    [PostgresTheory]
    [InlineData(true, true, "Another server uses this PostgreSQL database")]
    [InlineData(true, false, "A server without --advertise uses this PostgreSQL database")]
    [InlineData(false, true, "Another server uses this PostgreSQL database")]
    public async Task a_standalone_server_never_shares_its_database_with_another_server(
        bool first,
        bool second,
        string sentence
    )
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        var impatient = database.Options with { ProcessLockTimeout = TimeSpan.FromMilliseconds(300) };
        await using (await Open(impatient with { IsSingleProcess = first }))
        {
            var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
                Open(impatient with { IsSingleProcess = second })
            );
            Assert.Contains(sentence, refused.Message, StringComparison.Ordinal);
        }

        await using var after = await Open(impatient with { IsSingleProcess = second });
        Assert.IsType<AppendResult.Appended>(await after.Append(Request("update/u:1", 0, "a")));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_server_appends_nothing_after_another_server_takes_over_the_database(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var one = await Open(database.Options with { IsSingleProcess = true });
        await one.Append(Request("update/u:1", 0, "a"));
        await one.Run("UPDATE journal_head SET holder = 'another'");

        await Assert.ThrowsAsync<StorageException>(() => one.Append(Request("update/u:1", 1, "b")));

        Assert.True(one.Get<DatabaseClaim>().ClaimLostToken.IsCancellationRequested);
        Assert.Single(await one.Read("update/u:1"));
        await Assert.ThrowsAsync<StorageException>(() => one.Append(Request("update/u:1", 1, "b")));
    }

    [PostgresFact]
    public async Task the_database_lock_is_reacquired_after_a_broken_connection()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var one = await Open(database.Options with { IsSingleProcess = true });

        await one.BreakLocks();

        await one.Locked();
        Assert.False(one.Get<DatabaseClaim>().ClaimLostToken.IsCancellationRequested);
        Assert.IsType<AppendResult.Appended>(await one.Append(Request("update/u:1", 0, "a")));
        await Assert.ThrowsAsync<StartRefusedException>(() =>
            Open(database.Options with { IsSingleProcess = true, ProcessLockTimeout = TimeSpan.Zero })
        );
    }

    [PostgresFact]
    public async Task a_server_gives_up_the_database_if_another_took_over_during_a_disconnect()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var one = await Open(database.Options with { IsSingleProcess = true });
        await one.Run("UPDATE journal_head SET holder = 'another'");
        var lost = new TaskCompletionSource();
        await using var told = one.Get<DatabaseClaim>().ClaimLostToken.Register(lost.SetResult);

        await one.BreakLocks();

        await lost.Task.WaitAsync(timeout);
    }
}

/// <summary>The processes' locks on a PostgreSQL database, seen from outside.</summary>
internal static class ProcessLocks
{
    private const string Holders =
        "FROM pg_locks WHERE locktype = 'advisory' AND granted AND database = (SELECT oid FROM pg_database WHERE datname = current_database())";

    /// <summary>Ends the connections that hold them.</summary>
    public static Task<IEnumerable<long>> BreakLocks(this OpenStorage storage) =>
        storage.ReadNumbers(
            $"SELECT CASE WHEN pg_terminate_backend(pid) THEN 1 ELSE 0 END::bigint AS number {Holders}"
        );

    /// <summary>Waits until one is held.</summary>
    public static async Task Locked(this OpenStorage storage)
    {
        while (!(await storage.ReadNumbers($"SELECT 1::bigint AS number {Holders}")).Any())
        {
            await Task.Delay(20);
        }
    }
}
