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
    private int written;
    private Task running = Task.CompletedTask;
    private PreparedConnection? connection;

    /// <summary>Called on the writer's thread after each transaction.</summary>
    public void CheckpointIfDueAfterCommit(sqlite3 writer)
    {
        _ = raw.sqlite3_db_status(writer, CacheWrites, out var pages, out _, 1);
        written += pages;
        if (written >= PagesBetween && running.IsCompleted)
        {
            written = 0;
            running = Task.Factory.StartNew(
                RunCheckpoint,
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        await running;
        connection?.Dispose();
    }

    private void RunCheckpoint()
    {
        try
        {
            connection ??= open();
            connection.RunScript("PRAGMA wal_checkpoint(PASSIVE)");
        }
        catch (SqliteException)
        {
            // The writer copies what is left, and reports an error that lasts.
            connection?.Dispose();
            connection = null;
        }
    }
}
