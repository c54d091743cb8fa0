using System.Collections.Immutable;
using System.Data.Common;
using Microsoft.Extensions.Logging;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Appending;
using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>One connection pool for this process, and a small one for writes, so that reads never delay a commit.</summary>
internal sealed partial class PostgresDatabase : IDatabase
{
    /// <summary>The SQLSTATE with which PostgreSQL ends a transaction that was idle for too long.</summary>
    private const string IdleInTransaction = "25P03";

    private readonly ILogger<PostgresDatabase> log;
    private readonly StorageOptions options;
    private readonly PostgresPool writers;
    private readonly PostgresPool locks;
    private PostgresLock? held;
    private bool isSized;

    public PostgresDatabase(StorageOptions options, ILogger<PostgresDatabase> log)
    {
        this.options = options;
        this.log = log;
        ConnectionString = PostgresDialect.Connection(options).ConnectionString;
        Readers = PostgresPool.ForReads(options);
        writers = PostgresPool.ForWrites(options);
        locks = PostgresPool.ForLocks(options);
    }

    public string Dialect => "postgres";

    public string OrleansInvariant => "Npgsql";

    public string ConnectionString { get; }

    public PostgresPool Readers { get; }

    public NpgsqlDataSource Source => Readers.Source;

    public DbDataSource? Pool => Readers;

    public int ReadConnections { get; private set; } = PoolSizes.Usual.Reads;

    public IInserts Inserts { get; } = new PostgresInserts();

    public async Task Open(CancellationToken cancellation)
    {
        var limits = await PostgresInspection.Run(options, cancellation);
        if (isSized)
        {
            return;
        }

        isSized = true;
        var sizes = PoolSizes.Within(limits, options.Alone, PostgresDialect.ChosenPoolSize(options));
        ReadConnections = sizes.Reads;
        await Readers.ShrinkTo(sizes.Reads);
        await writers.ShrinkTo(sizes.Writes);
        Sized(limits.Available, sizes.Reads, sizes.Writes);
    }

    public async Task<IProcessLock?> TryLock(bool alone, CancellationToken cancellation)
    {
        try
        {
            held = await PostgresLock.Try(locks.Source, alone, cancellation);
            if (held is not null)
            {
                // The lock notices a lost primary within seconds, so no request has to search for the new one.
                locks.Follow(held.Place);
                writers.Follow(held.Place);
                Readers.Follow(held.Place);
            }

            return held;
        }
        catch (Exception error) when (PostgresDialect.ToFault(error) is Fault.Unavailable or Fault.Full)
        {
            throw Fault.Unavailable.ToException();
        }
    }

    public string Translate(string script) => PostgresDialect.Translate(script);

    public Task<T> Write<T>(Func<ISession, ValueTask<T>> work, bool hasNoTimeLimit = false) =>
        Write(work, hasNoTimeLimit, mayRetry: false);

    public Task<T> WriteWithRetry<T>(Func<ISession, ValueTask<T>> work) =>
        Write(work, hasNoTimeLimit: false, mayRetry: true);

    /// <summary>Does nothing: <see cref="ErasedTables"/> writes the tables anew at night, because that blocks everybody.</summary>
    public Task<bool> TryPurgeErased() => Task.FromResult(true);

    public ValueTask<ImmutableArray<T>> Read<T>(
        Statement query,
        Func<DatabaseRow, T> view,
        CancellationToken cancellation
    ) => Read(connection => PostgresSession.Query(connection, null, [query], view, cancellation), cancellation);

    public async ValueTask DisposeAsync()
    {
        await writers.DisposeAsync();
        await locks.DisposeAsync();
        await Readers.DisposeAsync();
    }

    private async Task<T> Write<T>(Func<ISession, ValueTask<T>> work, bool hasNoTimeLimit, bool mayRetry)
    {
        var source = writers.Source;
        PostgresSession? session = null;
        try
        {
            await using (session = await PostgresSession.Begin(source, hasNoTimeLimit, held))
            {
                if (hasNoTimeLimit)
                {
                    await session.Script(
                        "SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0; SET LOCAL lock_timeout = 0"
                    );
                    await session.Script(StalledSessions.Exempt);
                }

                return await work(session);
            }
        }
        catch (Exception error) when (PostgresDialect.ToFault(error) is Fault.Unavailable or Fault.Full)
        {
            var fault = PostgresDialect.ToFault(error);
            var state = (error as PostgresException)?.SqlState;

            // PostgreSQL ends an idle transaction before it reads the next statement, also if that is COMMIT.
            var canBeRepeated = session is not { CanBeRepeated: false } || state == IdleInTransaction;
            var hasFreedLock = state == PostgresErrorCodes.LockNotAvailable && await EndStalledSessions();

            // After any other time-out, a second attempt would only keep all waiting writes twice as long.
            var willRetry =
                mayRetry && canBeRepeated && fault == Fault.Unavailable && (hasFreedLock || !IsTimeout(error));
            Failed(willRetry ? LogLevel.Warning : LogLevel.Error, error);
            Recover(source, error);
            return willRetry ? await Write(work, hasNoTimeLimit, mayRetry: false) : throw fault.ToException(state);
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
            StalledSessions.End(options.TransactionPatience),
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
            var source = Source;
            try
            {
                await using var connection = await source.OpenConnectionAsync(cancellation);
                return await work(connection);
            }
            catch (Exception error) when (PostgresDialect.ToFault(error) is Fault.Unavailable or Fault.Full)
            {
                Failed(LogLevel.Error, error);

                // Idle connections may be broken. A read can safely be repeated after clearing the pool.
                if (Recover(source, error) && !again)
                {
                    continue;
                }

                throw Fault.Unavailable.ToException((error as PostgresException)?.SqlState);
            }
        }
    }

    /// <summary>Clears the pool after a connection error. True if it was one.</summary>
    private static bool Recover(NpgsqlDataSource source, Exception error)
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
