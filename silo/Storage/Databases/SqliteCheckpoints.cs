using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Copies the write-ahead log into the database file beside the writer, so that writes do not wait for it. The writer
/// still does it itself when the log has become long: a log that others write to is never copied whole, and only then
/// can it start from its beginning again.
/// </summary>
/// <param name="open">Opens a connection.</param>
internal sealed class SqliteCheckpoints(Func<PreparedConnection> open) : IAsyncDisposable
{
    /// <summary>
    /// Pages of 4 KiB. Later transactions change most pages again, so that each is copied less often than it is
    /// written.
    /// </summary>
    private const int PagesBetween = 8192;

    private const int CacheWrites = 9; // SQLITE_DBSTATUS_CACHE_WRITE
    private int _written;
    private Task _running = Task.CompletedTask;
    private PreparedConnection? _connection;

    /// <summary>Called on the writer's thread after each transaction.</summary>
    public void CheckpointIfDueAfterCommit(sqlite3 writer)
    {
        _ = raw.sqlite3_db_status(writer, CacheWrites, out var pages, out _, 1);
        _written += pages;
        if (_written >= PagesBetween && _running.IsCompleted)
        {
            _written = 0;
            _running = Task.Factory.StartNew(
                RunCheckpoint,
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _running;
        _connection?.Dispose();
    }

    private void RunCheckpoint()
    {
        try
        {
            _connection ??= open();
            _connection.RunScript("PRAGMA wal_checkpoint(PASSIVE)");
        }
        catch (SqliteException)
        {
            // The writer copies what is left, and reports an error that lasts.
            _connection?.Dispose();
            _connection = null;
        }
    }
}
