using NetworkBackend.Tests.Cluster;
using Npgsql;

namespace NetworkBackend.Tests.Faults.Standbys;

/// <summary>A primary and its streaming standby.</summary>
internal sealed class ReplicatedPostgres : IAsyncDisposable
{
    private bool _isFrozen;

    public PostgresOfItsOwn Primary { get; } = new();

    public PostgresOfItsOwn Standby { get; } = new();

    /// <summary>Names both hosts, and sets no option.</summary>
    public ClusterDatabase Database =>
        new(
            $"Host=127.0.0.1:{Primary.Port},127.0.0.1:{Standby.Port};Database=postgres;Username=postgres",
            Primary.Data,
            owner: null
        );

    public async Task Start()
    {
        await Primary.Start();
        await Standby.StartAsStandbyOf(Primary);
    }

    public async Task MakeSynchronous()
    {
        await Set(Primary, "synchronous_standby_names = '*'");
        await Until(Primary, "EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync')");
    }

    /// <summary>The standby has everything until now, and gets nothing more.</summary>
    public async Task StopReplication()
    {
        var end = await Select(Primary, "pg_current_wal_flush_lsn()::text");
        await Until(Standby, $"pg_last_wal_replay_lsn() >= '{end}'");
        await Set(Standby, "primary_conninfo = ''");
        await Until(Primary, "NOT EXISTS (SELECT FROM pg_stat_replication)");
    }

    /// <summary>The primary stops answering, and closes no connection.</summary>
    public Task Freeze()
    {
        _isFrozen = true;
        return Primary.SignalAll("STOP");
    }

    public async Task Promote() => Assert.True(await Select(Standby, "pg_promote()") is true);

    public async ValueTask DisposeAsync()
    {
        if (_isFrozen)
        {
            await Primary.SignalAll("CONT");
        }

        Primary.Dispose();
        Standby.Dispose();
    }

    private static async Task Set(PostgresOfItsOwn server, string setting)
    {
        await Databases.Administer(server.Connection, $"ALTER SYSTEM SET {setting}");
        await Databases.Administer(server.Connection, "SELECT pg_reload_conf()");
    }

    private static Task Until(PostgresOfItsOwn server, string condition) =>
        Waiting.Until(async () => await Select(server, condition) is true);

    private static async Task<object?> Select(PostgresOfItsOwn server, string expression)
    {
        await using var source = NpgsqlDataSource.Create(server.Connection);
        await using var command = source.CreateCommand($"SELECT {expression}");
        return await command.ExecuteScalarAsync();
    }
}
