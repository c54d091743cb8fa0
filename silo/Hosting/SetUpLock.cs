using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Lets one silo of a cluster set up a new installation. The lock ends with its connection, so another silo continues
/// if that one dies.
/// </summary>
internal sealed class SetUpLock(SiloSettings settings, StorageOptions options, TimeProvider clock)
{
    private const long Key = PostgresDialect.ProcessLock + 100;
    private static readonly TimeSpan pollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Waits until no other silo sets up. Disposing the result releases the lock; null for a single process, which
    /// needs none.
    /// </summary>
    /// <exception cref="Journals.StorageException">The database is unavailable.</exception>
    public async Task<IAsyncDisposable?> Acquire(CancellationToken cancellation)
    {
        if (settings.Cluster is null)
        {
            return null;
        }

        var pool = PostgresPool.ForLocks(options);
        HeldSetUpLock held = new(pool, pool.DataSource.CreateConnection());
        try
        {
            await WaitForAdvisoryLock(held.Connection, cancellation);
            return held;
        }
        catch (Exception error)
        {
            await held.DisposeAsync();
            if (error is NpgsqlException or TimeoutException)
            {
                throw DatabaseFault.Unavailable.ToException();
            }

            throw;
        }
    }

    private async Task WaitForAdvisoryLock(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await connection.OpenAsync(cancellation);
        await using NpgsqlCommand command = new("SELECT pg_try_advisory_lock($1)", connection);
        command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = Key });
        while (await command.ExecuteScalarAsync(cancellation) is not true)
        {
            // A statement that waits for the lock would run into the time limits of the connection.
            await Task.Delay(pollInterval, clock, cancellation);
        }
    }

    private sealed record HeldSetUpLock(PostgresPool Pool, NpgsqlConnection Connection) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            await Connection.DisposeAsync();
            await Pool.DisposeAsync();
        }
    }
}
