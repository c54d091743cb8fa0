using System.Data.Common;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// PostgreSQL keeps erased rows in its files until they are written anew with <c>VACUUM (FULL)</c>, which locks a
/// table. This does it in the night after an erasure, once no older transaction needs the rows, and each night until
/// all tables are done. It also runs after each start, in case a crash prevented it. It leaves out the tables that an
/// operator or another silo has rewritten meanwhile.
/// </summary>
/// <remarks>
/// <para>
/// If a backup or another session locks a table for half a second, the server tries again ten minutes later. If a table
/// cannot be rewritten within ten seconds, a warning names it, and the server tries again the next night.
/// </para>
/// <para>
/// The stored contents of pictures and files need no rewrite, because each is encrypted with its own key. Erasing that
/// key from the table <c>picture</c> or <c>file</c> makes the contents unreadable.
/// </para>
/// </remarks>
internal sealed partial class PostgresErasurePurger(
    StorageStart start,
    IDatabase database,
    TimeProvider clock,
    ILogger<PostgresErasurePurger> log
) : BackgroundService
{
    /// <summary>When it may run, in Norway.</summary>
    private static readonly (TimeOnly From, TimeOnly To) night = (new(3, 0), new(5, 0));
    private static readonly TimeSpan between = TimeSpan.FromMinutes(10);

    /// <summary>How long requests may wait for a table, in seconds. Less than they wait for a lock.</summary>
    private const int MaxWaitSeconds = 10;

    /// <summary>Requests queue behind a rewrite that waits for its lock, as it does during a backup.</summary>
    private const string LockTimeout = "500ms";

    /// <summary>The tables that are not tried again before the next night.</summary>
    private readonly HashSet<string> _failed = [];

    /// <summary>The tables that were in use, the latest last. They are tried after the others.</summary>
    private readonly List<string> _locked = [];
    private volatile bool _isErased = true;

    /// <summary>A point after all erasures whose rows may still be in the files; null if there are none.</summary>
    private ErasureHorizon? _afterErasures;

    /// <summary>The files that may have those rows; null until a rewrite would leave the rows out.</summary>
    private ImmutableArray<TableFile>? _oldFiles;

    // csharpier-ignore
    /// <summary>
    /// All tables that can hold names, texts that people wrote, or digests of them, as far as they can be erased.
    /// </summary>
    public static ImmutableArray<string> ErasableTables { get; } =
    [
        "activity_label", "activity_row", "attention", "calendar_poll", "centre_row", "command", "consultation_row",
        "content", "evaluation_turn", "external_item", "file", "grain_state", "identity", "key_label",
        "left_registrant", "member_row", "network_row", "old_address", "page_slug", "person", "picture",
        "recent_erasure", "registrant", "search_document", "sign_in_address", "unsaved_text", "untold",
        "update_label", "update_row", "watched",
    ];

    /// <summary>Called after something was erased.</summary>
    public void RequestPurge() => _isErased = true;

    /// <summary>Writes the tables anew if that is due, and possible now. One call at a time.</summary>
    /// <param name="now">The time, which decides whether it is night.</param>
    /// <returns>False if erased rows may still be in the files.</returns>
    public async Task<bool> RewriteTablesIfDue(DateTimeOffset now, CancellationToken cancellation)
    {
        try
        {
            return database is not PostgresDatabase || await RewriteOnPostgresIfDue(now, cancellation);
        }
        catch (Exception error) when (error is StorageException or DbException or StatementFailedException)
        {
            // Also for a view that the provider has closed: an exception from here would stop the server.
            NotChecked(error);
            _isErased = true;
            return false;
        }
    }

    /// <summary>Writes the tables anew. Does nothing on SQLite.</summary>
    /// <returns>False if one of them could not be.</returns>
    public async Task<bool> VacuumFull(IEnumerable<string> tables, CancellationToken cancellation)
    {
        if (database is not PostgresDatabase { ReadPool: var pool })
        {
            return true;
        }

        var isWhole = true;
        foreach (var table in tables.OrderBy(it => _locked.IndexOf(it)))
        {
            var result = await VacuumFull(pool, table, cancellation);
            if (result == RewriteResult.Locked)
            {
                _locked.Remove(table);
                _locked.Add(table);

                // A backup holds the other tables too, and a request would wait for each of them in turn.
                return false;
            }

            if (result == RewriteResult.Failed)
            {
                _failed.Add(table);
                isWhole = false;
            }
        }

        return isWhole;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        using PeriodicTimer timer = new(between, clock);
        while (database is PostgresDatabase && await timer.WaitForNextTickAsync(stoppingToken))
        {
            await RewriteTablesIfDue(clock.GetUtcNow(), stoppingToken);
        }
    }

    private async Task<bool> RewriteOnPostgresIfDue(DateTimeOffset now, CancellationToken cancellation)
    {
        var isNight = Oslo.TimeOf(now).IsBetween(night.From, night.To);
        if (!isNight)
        {
            _failed.Clear();
        }

        await AdvanceErasureHorizon(cancellation);
        if (_afterErasures is not { } horizon)
        {
            return true;
        }

        if (await HasOlderTransaction(horizon.NextTransactionId, cancellation))
        {
            if (isNight)
            {
                StillNeeded();
            }

            return false;
        }

        if (await IsBeingRewritten(cancellation))
        {
            return false;
        }

        var files = _oldFiles
            ?? await ErasureProgress.RecordErasuresCoveredByRewrite(database, horizon.LastErasureNumber);
        _oldFiles = files;
        if (isNight)
        {
            var due = await TablesNotYetRewritten(files, cancellation);
            await VacuumFull(due.RemoveAll(_failed.Contains), cancellation);
        }

        var left = await TablesNotYetRewritten(files, cancellation);
        if (left.IsEmpty)
        {
            _afterErasures = null;
        }

        return left.IsEmpty;
    }

    /// <summary>Moves the horizon past new erasures. The backlog also has those of a silo that is gone.</summary>
    private async Task AdvanceErasureHorizon(CancellationToken cancellation)
    {
        // Before the query: something can be erased meanwhile.
        var isErasedHere = Interlocked.Exchange(ref _isErased, false);
        var horizon = await CurrentHorizon(cancellation);
        var isNew = horizon.LastErasureNumber != _afterErasures?.LastErasureNumber;
        if (isErasedHere || (isNew && (await ErasureProgress.ReadBacklog(database, cancellation)).Waiting > 0))
        {
            _afterErasures = horizon;
            _oldFiles = null;
        }
    }

    private async Task<ImmutableArray<string>> TablesNotYetRewritten(
        ImmutableArray<TableFile> files,
        CancellationToken cancellation
    )
    {
        var current = await ErasureProgress.ReadTableFiles(database, cancellation);
        return [.. current.Intersect(files).Select(it => it.Table)];
    }

    /// <summary>A rewrite that is under way must not count: it may have begun beside an older transaction.</summary>
    private async Task<bool> IsBeingRewritten(CancellationToken cancellation)
    {
        var locks = await database.Read(
            new Statement(
                """
                SELECT 1 AS one FROM pg_locks l JOIN pg_database d ON d.oid = l.database
                WHERE d.datname = current_database() AND l.mode = 'AccessExclusiveLock'
                  AND l.relation IN (SELECT name::regclass FROM unnest(@p0) AS name)
                """,
                [ErasableTables.ToArray()]
            ),
            row => row.Long("one"),
            cancellation
        );
        return !locks.IsEmpty;
    }

    private async Task<ErasureHorizon> CurrentHorizon(CancellationToken cancellation)
    {
        var rows = await database.Read(
            Statement.Of(
                $"SELECT pg_snapshot_xmax(pg_current_snapshot())::text AS id, coalesce(max(number), 0) AS number FROM erasure"
            ),
            row => new ErasureHorizon(row.Text("id"), row.Long("number")),
            cancellation
        );
        return rows[0];
    }

    /// <summary>
    /// True while a transaction or a standby may still need erased rows: PostgreSQL would copy them to the new files.
    /// It compares transaction ids, because an ordinary role does not see when those of other roles began.
    /// </summary>
    private async Task<bool> HasOlderTransaction(string than, CancellationToken cancellation)
    {
        var readers = await database.Read(
            Statement.Of(
                $"""
                SELECT 1 AS one FROM (
                  SELECT backend_xmin AS oldest FROM pg_stat_activity WHERE datname = current_database() OR datname IS NULL
                  UNION ALL SELECT xmin FROM pg_replication_slots) AS readers
                WHERE oldest IS NOT NULL AND age(oldest) > age({than}::xid8::xid) LIMIT 1
                """
            ),
            row => row.Long("one"),
            cancellation
        );
        return !readers.IsEmpty;
    }

    private async Task<RewriteResult> VacuumFull(PostgresPool pool, string table, CancellationToken cancellation)
    {
        try
        {
            await using var connection = await pool.DataSource.OpenConnectionAsync(cancellation);
            try
            {
                var timeouts = $"SET lock_timeout = '{LockTimeout}'; SET statement_timeout = '{MaxWaitSeconds}s'";
                await ExecuteScalar(connection, timeouts, cancellation);
                var fileQuery = $"SELECT pg_relation_filenode('{table}')::bigint";
                var oldFile = await ExecuteScalar(connection, fileQuery, cancellation);
                await ExecuteScalar(connection, $"VACUUM (FULL) {table}", cancellation);

                // PostgreSQL skips a table that the role may not vacuum, without an error.
                if (Equals(oldFile, await ExecuteScalar(connection, fileQuery, cancellation)))
                {
                    NotOwned(table);
                    return RewriteResult.Failed;
                }
            }
            finally
            {
                if (connection.State == System.Data.ConnectionState.Open)
                {
                    await pool.ApplySettings(connection);
                }
            }

            return RewriteResult.Done;
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.LockNotAvailable)
        {
            InUse(table);
            return RewriteResult.Locked;
        }
        catch (DbException error)
        {
            NotRewritten(error, table);
            return RewriteResult.Failed;
        }
    }

    private static async Task<object?> ExecuteScalar(
        DbConnection connection,
        string sql,
        CancellationToken cancellation
    )
    {
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        return await command.ExecuteScalarAsync(cancellation);
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Erased rows are still in the files of the table {Table}, because writing it anew takes too long. Run VACUUM (FULL) {Table} at a quiet time"
    )]
    private partial void NotRewritten(Exception error, string table);

    [LoggerMessage(
        LogLevel.Warning,
        "Erased rows are still in the files, because an older transaction or a standby may need them. If this lasts, look at backend_xmin in pg_stat_activity"
    )]
    private partial void StillNeeded();

    [LoggerMessage(
        LogLevel.Warning,
        "Erased rows may still be in the files, because a query failed. It is tried again"
    )]
    private partial void NotChecked(Exception error);

    [LoggerMessage(
        LogLevel.Warning,
        "Erased rows are still in the files of the table {Table}. Make the server's role the owner of the database"
    )]
    private partial void NotOwned(string table);

    [LoggerMessage(
        LogLevel.Warning,
        "Erased rows are still in the files, because another session uses the table {Table}. It is tried again"
    )]
    private partial void InUse(string table);

    private enum RewriteResult
    {
        Done,
        Locked,
        Failed,
    }

    /// <param name="LastErasureNumber">The number of the newest erasure before it.</param>
    private sealed record ErasureHorizon(string NextTransactionId, long LastErasureNumber);
}
