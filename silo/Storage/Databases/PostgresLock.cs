using System.Net.Sockets;
using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// An advisory lock in a session of its own. PostgreSQL releases it with the connection, which ends with the process.
/// </summary>
/// <remarks>
/// <para>If the connection string names several hosts, only the connection that holds the lock searches for the
/// primary, and all other connections use the host that it finds. Queries that are still running on the former primary
/// are not cancelled, and end at their usual time-out.</para>
/// <para>Rejected alternative: Let the driver choose a host for each connection. The driver keeps trying the first host
/// in the list, and requests wait whenever that host does not answer.</para>
/// </remarks>
internal sealed class PostgresLock : IProcessLock
{
    /// <summary>A notification here counts as a broken lock, except for the session that its payload names.</summary>
    public const string Channel = "process_lock";

    private const int SecondsToAnswer = 3;
    private static readonly TimeSpan probeInterval = TimeSpan.FromSeconds(2);

    private readonly NpgsqlConnection _connection;
    private bool _isInterrupted;

    private PostgresLock(NpgsqlConnection connection, int session)
    {
        _connection = connection;
        SessionProcessId = session;
        Endpoint = new(connection.Host!.Trim('[', ']'), connection.Port);
        connection.Notification += (_, notice) => _isInterrupted |= notice.Payload != $"{session}";
    }

    /// <summary>The host that granted it.</summary>
    public PostgresEndpoint Endpoint { get; }

    /// <summary>The server's process id of the session.</summary>
    public int SessionProcessId { get; }

    /// <summary>The lock, or null if another process holds a conflicting one.</summary>
    public static async Task<PostgresLock?> TryAcquire(
        NpgsqlDataSource source,
        bool alone,
        CancellationToken cancellation
    )
    {
        var connection = source.CreateConnection();
        try
        {
            await connection.OpenAsync(cancellation);
            await using var command = connection.CreateCommand();
            command.CommandText = alone ? "SELECT pg_try_advisory_lock($1)" : "SELECT pg_try_advisory_lock_shared($1)";
            command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = PostgresDialect.ProcessLock });
            if (await command.ExecuteScalarAsync(cancellation) is true)
            {
                PostgresLock heldLock = new(
                    connection,
                    await PostgresInspection.ReadSessionProcessId(connection, cancellation)
                );
                await using NpgsqlCommand listen = new($"LISTEN {Channel}", connection);
                await listen.ExecuteNonQueryAsync(cancellation);
                return heldLock;
            }
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }

        await connection.DisposeAsync();
        return null;
    }

    /// <summary>Detects a closed connection immediately, and a dead one within seconds.</summary>
    public async Task WaitUntilBroken(CancellationToken cancellation)
    {
        try
        {
            while (!_isInterrupted)
            {
                await _connection.WaitAsync(probeInterval, cancellation);
                await using var command = _connection.CreateCommand();
                command.CommandText = "SELECT 1";
                command.CommandTimeout = SecondsToAnswer;
                await command.ExecuteNonQueryAsync(cancellation);
            }
        }
        catch (Exception error)
            when (error is NpgsqlException or IOException or SocketException or InvalidOperationException)
        {
            // The connection is broken, and the lock with it.
        }
    }

    public ValueTask DisposeAsync() => _connection.DisposeAsync();
}
