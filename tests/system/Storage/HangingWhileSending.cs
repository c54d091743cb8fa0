using NetworkBackend.Journals;
using NetworkBackend.Shared.Journals;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// A server that hangs, or whose machine is lost, when it has sent a part of its statements. It has the lock that every
/// write needs.
/// </summary>
[Trait("Size", "long")]
public class HangingWhileSending
{
    private static readonly Statement[] batch =
    [
        Statement.Of($"UPDATE journal_head SET position = position"),
        Statement.Of($"SELECT 'never sent'"),
    ];

    [PostgresFact]
    public async Task a_writer_stalled_while_sending_blocks_other_writers_only_until_its_timeout()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var other = await Open(database);
        await using StallingRelay relay = new(database.Options.PostgresConnectionString!, "never sent"u8.ToArray());
        await using var hanging = Connect(
            database.Options with
            {
                PostgresConnectionString = relay.Connection,
                IdleTransactionTimeout = TimeSpan.FromSeconds(1),
            }
        );
        var sending = hanging.RunInTransaction(session => session.Execute(batch));
        await WaitUntilLocked(other, relay);

        await WaitInVain(database);

        await Assert.ThrowsAsync<StorageException>(() => sending.WaitAsync(TimeSpan.FromSeconds(30)));
        Assert.Equal(new AppendResult.Appended(1), await other.Append(Request("update/u:1", 0, "a")));
    }

    [PostgresFact]
    public async Task a_stalled_maintenance_write_without_a_time_limit_is_not_terminated()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var other = await Open(database);
        await using StallingRelay relay = new(database.Options.PostgresConnectionString!, "never sent"u8.ToArray());
        await using var slow = Connect(database.Options with { PostgresConnectionString = relay.Connection });
        var sending = slow.RunInTransaction(session => session.Execute(batch), hasNoTimeLimit: true);
        await WaitUntilLocked(other, relay);

        await WaitInVain(database);

        relay.Resume();
        Assert.Equal(1, (await sending)[0]);
    }

    /// <summary>A third server wants to write, and gives up.</summary>
    private static async Task WaitInVain(FreshDatabase database)
    {
        await using var waiting = Connect(
            database.Options with
            {
                IdleTransactionTimeout = TimeSpan.FromSeconds(1),
                LockTimeout = TimeSpan.FromSeconds(2),
            }
        );
        await Assert.ThrowsAsync<StorageException>(() =>
            waiting.RunInTransaction(session => session.Execute([batch[0]]))
        );
    }

    private static async Task WaitUntilLocked(OpenStorage storage, StallingRelay relay)
    {
        await relay.Stalled;
        await Waiting.Until(async () =>
            (
                await storage.ReadNumbers(
                    "SELECT count(*) AS number FROM pg_stat_activity WHERE datname = current_database() AND backend_xid IS NOT NULL AND wait_event = 'ClientRead'"
                )
            ).Single() == 1
        );
    }
}
