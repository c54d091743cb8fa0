using System.Data.Common;
using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Storage.Appending;
using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// One connection pool for this process, and a small one for writes, so that reads never delay a commit.
/// </summary>
internal sealed partial class PostgresDatabase : IDatabase
{
    /// <summary>The SQLSTATE with which PostgreSQL ends a transaction that was idle for too long.</summary>
    private const string IdleInTransaction = "25P03";

    private readonly ILogger<PostgresDatabase> _log;
    private readonly StorageOptions _options;
    private readonly PostgresPool _writers;
    private readonly PostgresPool _locks;
    private PostgresLock? _heldLock;
    private bool _isSized;

    public PostgresDatabase(StorageOptions options, ILogger<PostgresDatabase> log)
    {
        _options = options;
        _log = log;
        ConnectionString = PostgresDialect.ReaderConnectionSettings(options).ConnectionString;
        ReadPool = PostgresPool.ForReads(options);
        _writers = PostgresPool.ForWrites(options);
        _locks = PostgresPool.ForLocks(options);
    }

    public string Dialect => "postgres";

    public string OrleansInvariant => "Npgsql";

    public string ConnectionString { get; }

    public PostgresPool ReadPool { get; }

    public NpgsqlDataSource ReadDataSource => ReadPool.DataSource;

    public DbDataSource? OrleansDataSource => ReadPool;

    public int MaxConcurrentReads { get; private set; } = PoolSizes.Default.ReadConnections;

    public IBatchInsertBuilder BatchInsertBuilder { get; } = new PostgresInserts();

    public async Task Open(CancellationToken cancellation)
    {
        var limits = await PostgresInspection.InspectAndReadLimits(_options, cancellation);
        if (_isSized)
        {
            return;
        }

        _isSized = true;
        var sizes = PoolSizes.FitToLimits(limits, _options.IsSingleProcess, PostgresDialect.ChosenPoolSize(_options));
        MaxConcurrentReads = sizes.ReadConnections;
        await ReadPool.ShrinkTo(sizes.ReadConnections);
        await _writers.ShrinkTo(sizes.WriteConnections);
        Sized(limits.AvailableConnections, sizes.ReadConnections, sizes.WriteConnections);
    }

    public async Task<IProcessLock?> TryTakeProcessLock(bool alone, CancellationToken cancellation)
    {
        try
        {
            _heldLock = await PostgresLock.TryAcquire(_locks.DataSource, alone, cancellation);
            if (_heldLock is not null)
            {
                // The lock notices a lost primary within seconds, so no request has to search for the new one.
                _locks.SendNewConnectionsToPrimary(_heldLock.Endpoint);
                _writers.SendNewConnectionsToPrimary(_heldLock.Endpoint);
                ReadPool.SendNewConnectionsToPrimary(_heldLock.Endpoint);
            }

            return _heldLock;
        }
        catch (Exception error) when (PostgresDialect.ToFault(error) is DatabaseFault.Unavailable or DatabaseFault.Full)
        {
            throw DatabaseFault.Unavailable.ToException();
        }
    }

    public string TranslateScript(string script) => PostgresDialect.TranslateScript(script);

    public Task<T> RunInTransaction<T>(Func<ISession, ValueTask<T>> work, bool hasNoTimeLimit = false) =>
        RunInTransaction(work, hasNoTimeLimit, mayRetry: false);

    public Task<T> WriteWithRetry<T>(Func<ISession, ValueTask<T>> work) =>
        RunInTransaction(work, hasNoTimeLimit: false, mayRetry: true);

    /// <summary>
    /// Does nothing: <see cref="PostgresErasurePurger"/> writes the tables anew at night, because that blocks
    /// everybody.
    /// </summary>
    public Task<bool> TryPurgeErased() => Task.FromResult(true);

    public ValueTask<ImmutableArray<T>> Read<T>(
        Statement query,
        Func<DatabaseRow, T> view,
        CancellationToken cancellation
    ) => Read(connection => PostgresSession.Query(connection, null, [query], view, cancellation), cancellation);

    public async ValueTask DisposeAsync()
    {
        await _writers.DisposeAsync();
        await _locks.DisposeAsync();
        await ReadPool.DisposeAsync();
    }

    private async Task<T> RunInTransaction<T>(Func<ISession, ValueTask<T>> work, bool hasNoTimeLimit, bool mayRetry)
    {
        var source = _writers.DataSource;
        PostgresSession? session = null;
        try
        {
            await using (session = await PostgresSession.Begin(source, hasNoTimeLimit, _heldLock))
            {
                if (hasNoTimeLimit)
                {
                    await session.RunScript(
                        "SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0; SET LOCAL lock_timeout = 0"
                    );
                    await session.RunScript(StalledSessions.Exempt);
                }

                return await work(session);
            }
        }
        catch (Exception error) when (PostgresDialect.ToFault(error) is DatabaseFault.Unavailable or DatabaseFault.Full)
        {
            var fault = PostgresDialect.ToFault(error);
            var state = (error as PostgresException)?.SqlState;

            // PostgreSQL ends an idle transaction before it reads the next statement, also if that is COMMIT.
            var canBeRepeated = session is not { CanBeRetried: false } || state == IdleInTransaction;
            var hasFreedLock = state == PostgresErrorCodes.LockNotAvailable && await EndStalledSessions();

            // After any other time-out, a second attempt would only keep all waiting writes twice as long.
            var willRetry =
                mayRetry && canBeRepeated && fault == DatabaseFault.Unavailable && (hasFreedLock || !IsTimeout(error));
            Failed(willRetry ? LogLevel.Warning : LogLevel.Error, error);
            ClearPoolIfConnectionLost(source, error);
            return willRetry
                ? await RunInTransaction(work, hasNoTimeLimit, mayRetry: false)
                : throw fault.ToException(state);
        }
    }

    private static bool IsTimeout(Exception error) =>
        error
            is TimeoutException
                or { InnerException: TimeoutException }
                or PostgresException
                {
                    SqlState: PostgresErrorCodes.LockNotAvailable or PostgresErrorCodes.QueryCanceled
                };

    /// <summary>True if there were any.</summary>
    private async Task<bool> EndStalledSessions()
    {
        var places = await Read(
            StalledSessions.TerminateStatement(_options.IdleTransactionTimeout),
            row => row.Text("place"),
            CancellationToken.None
        );
        foreach (var place in places)
        {
            EndedStalled(place);
        }

        return !places.IsEmpty;
    }

    private async ValueTask<T> Read<T>(Func<NpgsqlConnection, ValueTask<T>> work, CancellationToken cancellation)
    {
        for (var again = false; ; again = true)
        {
            var source = ReadDataSource;
            try
            {
                await using var connection = await source.OpenConnectionAsync(cancellation);
                return await work(connection);
            }
            catch (Exception error)
                when (PostgresDialect.ToFault(error) is DatabaseFault.Unavailable or DatabaseFault.Full)
            {
                Failed(LogLevel.Error, error);

                // Idle connections may be broken. A read can safely be repeated after clearing the pool.
                if (ClearPoolIfConnectionLost(source, error) && !again)
                {
                    continue;
                }

                throw DatabaseFault.Unavailable.ToException((error as PostgresException)?.SqlState);
            }
        }
    }

    /// <summary>Clears the pool after a connection error. True if it was one.</summary>
    private static bool ClearPoolIfConnectionLost(NpgsqlDataSource source, Exception error)
    {
        var isLost = error switch
        {
            PostgresException { SqlState: ['5', '7', 'P', ..] or ['0', '8', ..] or IdleInTransaction } => true,
            PostgresException => false,

            // All connections are busy, not broken. The driver has no other sign of it.
            NpgsqlException { InnerException: TimeoutException } => !error.Message.StartsWith(
                "The connection pool has been exhausted",
                StringComparison.Ordinal
            ),
            _ => true,
        };
        if (isLost)
        {
            source.Clear();
        }

        return isLost;
    }

    [LoggerMessage(
        LogLevel.Information,
        "PostgreSQL allows {Available} connections. This server takes up to {Reads} for reads and {Writes} for writes"
    )]
    private partial void Sized(int available, int reads, int writes);

    [LoggerMessage("A database operation failed")]
    private partial void Failed(LogLevel level, Exception error);

    [LoggerMessage(
        LogLevel.Warning,
        "The server on {Place} hung in a transaction and kept others from writing, so its transaction was rolled back"
    )]
    private partial void EndedStalled(string place);
}
