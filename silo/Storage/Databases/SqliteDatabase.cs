using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Storage.Appending;
using SQLitePCL;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>One file, one writer with its own thread, and some readers that never wait for it.</summary>
internal sealed partial class SqliteDatabase : IDatabase
{
    private const int MaxReaders = 16;
    private readonly SqliteThread _thread = new();
    private readonly ConcurrentBag<PreparedConnection> _readers = [];
    private readonly SemaphoreSlim _readersLeft = new(MaxReaders);
    private readonly StorageOptions _options;
    private readonly ILogger<SqliteDatabase> _log;
    private readonly SqliteCheckpoints _checkpoints;
    private PreparedConnection? _writer;

    /// <summary>
    /// Configures the library for the whole process, before its first connection. Each connection has one user at a
    /// time and needs no locks, and statistics about memory would need one that all threads share. Publishing is a
    /// fifth faster without them.
    /// </summary>
    static SqliteDatabase()
    {
        Batteries_V2.Init();
        _ = raw.sqlite3_config(raw.SQLITE_CONFIG_MULTITHREAD);
        _ = raw.sqlite3_config(raw.SQLITE_CONFIG_MEMSTATUS, 0);
    }

    public SqliteDatabase(StorageOptions options, ILogger<SqliteDatabase> log)
    {
        _options = options;
        _log = log;
        ConnectionString = new SqliteConnectionStringBuilder
        {
            DataSource = Path.Combine(Path.GetFullPath(options.DataFolder), DataFiles.Sqlite),
            Mode = options.IsReadOnly ? SqliteOpenMode.ReadOnly : SqliteOpenMode.ReadWriteCreate,
            DefaultTimeout = (int)options.StatementTimeout.TotalSeconds,
        }.ToString();
        OrleansDataSource = new SecureDeleteDataSource(ConnectionString);
        _checkpoints = new(() => new(UnpooledConnectionString, SqliteDialect.ConnectionPragmas(options)));
    }

    /// <summary>
    /// The connection string for the connections of this class. The driver's pool keeps the settings of a closed
    /// connection, so a writer could get a read-only one.
    /// </summary>
    public string UnpooledConnectionString =>
        new SqliteConnectionStringBuilder(ConnectionString) { Pooling = false }.ToString();

    public string Dialect => "sqlite";

    public string OrleansInvariant => "System.Data.SQLite";

    public string ConnectionString { get; }

    public DbDataSource? OrleansDataSource { get; }

    public int MaxConcurrentReads => MaxReaders;

    public IBatchInsertBuilder BatchInsertBuilder { get; } = new SqliteInserts();

    public Task Open(CancellationToken cancellation) =>
        _thread.RunOnThread<object?>(() =>
        {
            try
            {
                RestrictFilesToOwner();
                var found = SqliteDialect.DescribeUnsafeSettings(WriterConnection.Connection);
                return found is null
                    ? null
                    : throw new StartRefusedException(
                        $"The SQLite file could lose acknowledged data: {found}, but must be wal and 2 (full)."
                    );
            }
            catch (SqliteException error) when (SqliteDialect.ToFault(error) == DatabaseFault.Full)
            {
                throw new StartRefusedException(
                    $"The disk with the data folder '{_options.DataFolder}' is full: make room, and start again.",
                    error
                );
            }
            catch (SqliteException error)
            {
                throw new StartRefusedException(
                    $"The SQLite file in '{_options.DataFolder}' cannot be opened: {error.Message}",
                    error
                );
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                throw new StartRefusedException(
                    $"The SQLite file in '{_options.DataFolder}' cannot be made private: {error.Message}",
                    error
                );
            }
        });

    /// <summary>Always succeeds: the start has already locked the data folder, and the file with it.</summary>
    public Task<IProcessLock?> TryTakeProcessLock(bool alone, CancellationToken cancellation) =>
        Task.FromResult<IProcessLock?>(new FolderLock());

    public string TranslateScript(string script) => SqliteDialect.TranslateScript(script);

    public Task<T> RunInTransaction<T>(Func<ISession, ValueTask<T>> work, bool hasNoTimeLimit = false) =>
        RunInTransaction(work, Activity.Current);

    /// <summary>The writer's thread does not inherit the caller's span.</summary>
    private Task<T> RunInTransaction<T>(Func<ISession, ValueTask<T>> work, Activity? callerSpan) =>
        _thread.RunOnThread(() =>
        {
            try
            {
                var session = new SqliteSession(WriterConnection, callerSpan);
                try
                {
                    session.Begin();
                    var running = work(session);
                    var result = running.IsCompleted
                        ? running.GetAwaiter().GetResult()
                        : throw new InvalidOperationException("work on SQLite may await its session only");
                    _checkpoints.CheckpointIfDueAfterCommit(WriterConnection.Connection.Handle!);
                    return result;
                }
                finally
                {
                    session.RollBackIfUncommitted();
                }
            }
            catch (Exception error)
                when (SqliteDialect.ToFault(error) is DatabaseFault.Unavailable or DatabaseFault.Full)
            {
                // The next write opens a new connection.
                CloseWriter();
                Failed(error);
                throw SqliteDialect.ToFault(error).ToException();
            }
        });

    public Task<bool> TryPurgeErased() =>
        _thread.RunOnThread(() =>
        {
            try
            {
                return SqliteDialect.TryCheckpointAndTruncateWal(WriterConnection.Connection, _options);
            }
            catch (SqliteException error)
            {
                CloseWriter();
                Failed(error);
                return false;
            }
        });

    public ValueTask<ImmutableArray<T>> Read<T>(
        Statement query,
        Func<DatabaseRow, T> view,
        CancellationToken cancellation
    ) =>
        Read(
            reader =>
            {
                using var span = SqliteTracing.StartSpan(Activity.Current, [query.Sql]);
                var answer = ImmutableArray.CreateBuilder<T>();
                reader.QueryIntoBuilder(query, view, answer);
                return new ValueTask<ImmutableArray<T>>(answer.DrainToImmutable());
            },
            cancellation
        );

    public async ValueTask DisposeAsync()
    {
        await _thread.RunOnThread<object?>(() =>
        {
            CloseWriter();
            return null;
        });
        await _thread.DisposeAsync();
        await _checkpoints.DisposeAsync();
        while (_readers.TryTake(out var reader))
        {
            reader.Dispose();
        }

        _readersLeft.Dispose();
        using var closed = new SqliteConnection(ConnectionString);
        SqliteConnection.ClearPool(closed);
    }

    private PreparedConnection WriterConnection =>
        _writer ??= new(UnpooledConnectionString, SqliteDialect.WriterPragmas(_options));

    private async ValueTask<T> Read<T>(Func<PreparedConnection, ValueTask<T>> work, CancellationToken cancellation)
    {
        await _readersLeft.WaitAsync(cancellation);
        PreparedConnection? reader = null;
        try
        {
            reader = _readers.TryTake(out var free)
                ? free
                : new(UnpooledConnectionString, SqliteDialect.ConnectionPragmas(_options) + "PRAGMA query_only = 1;");
            var answer = await work(reader);
            _readers.Add(reader);
            reader = null;
            return answer;
        }
        catch (SqliteException error)
            when (SqliteDialect.ToFault(error) is DatabaseFault.Unavailable or DatabaseFault.Full)
        {
            Failed(error);
            throw DatabaseFault.Unavailable.ToException();
        }
        finally
        {
            reader?.Dispose();
            _readersLeft.Release();
        }
    }

    /// <summary>
    /// Restricts the file and its companions to their owner. SQLite gives new companions the permissions of the file.
    /// </summary>
    private void RestrictFilesToOwner()
    {
        var file = Path.Combine(_options.DataFolder, DataFiles.Sqlite);
        if (!File.Exists(file))
        {
            PrivateFile.Open(file, FileMode.OpenOrCreate, FileShare.ReadWrite).Dispose();
        }

        foreach (var suffix in (string[])["", "-wal", "-shm"])
        {
            PrivateFile.RestrictToOwner(file + suffix);
        }
    }

    private void CloseWriter()
    {
        _writer?.Dispose();
        _writer = null;
    }

    /// <summary>Never breaks: the process holds the lock on the data folder as long as it runs.</summary>
    private sealed class FolderLock : IProcessLock
    {
        public Task WaitUntilBroken(CancellationToken cancellation) =>
            Task.Delay(Timeout.InfiniteTimeSpan, cancellation);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }

    [LoggerMessage(LogLevel.Error, "A database operation failed")]
    private partial void Failed(Exception error);
}
