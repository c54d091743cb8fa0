using System.Collections.Concurrent;
using NetworkBackend.Silo.Storage.Appending;
using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <param name="connection">The connection, used by this session only.</param>
/// <param name="hasNoTimeLimit">True for statements without a time limit.</param>
/// <param name="heldLock">The lock of this process, if it has one.</param>
/// <remarks>
/// <para>With a synchronous standby, a commit waits until the standby has received it. Npgsql, the PostgreSQL driver,
/// normally cancels that wait after its <c>Command Timeout</c>, and then reports success, although a failover could
/// lose the commit.</para>
/// <para>The server therefore sends <c>COMMIT</c> without the driver's time-out. If the commit takes too long, the
/// server leaves it running and reports to the caller that the outcome is unknown.</para>
/// <para>Writes of Orleans' own data (snapshots, reminders and cluster membership) never wait for the standby, because
/// losing them does no harm.</para>
/// <para>Rejected alternative: Keep the driver's time-out, and only check for PostgreSQL's warning. Every write that
/// timed out would become visible to readers before any standby had it.</para>
/// </remarks>
internal sealed class PostgresSession(
    NpgsqlConnection connection,
    NpgsqlTransaction transaction,
    bool hasNoTimeLimit,
    PostgresLock? heldLock
) : ISession, IAsyncDisposable
{
    private const int MaxTexts = 5_000;

    /// <summary>The SQLSTATE that the function <c>too_few_rows</c> raises.</summary>
    private const string TooFewRows = "NB001";

    /// <summary>PostgreSQL ends a session with this before it reads the next statement.</summary>
    private const string IdleInTransaction = "25P03";

    private static readonly ConcurrentDictionary<string, string> byPlace = [];
    private static readonly Statement commit = new("COMMIT", []);

    private Task? _committing;
    private bool _hasFailedBeforeCommit;
    private bool _isRepeatAllowed;

    /// <summary>
    /// True as long as PostgreSQL cannot have committed the transaction, or if a second one would do no harm.
    /// </summary>
    public bool CanBeRetried => _committing is null || _hasFailedBeforeCommit || _isRepeatAllowed;

    /// <summary>Begins a transaction, which has its connection to itself until it is disposed.</summary>
    public static async Task<PostgresSession> Begin(
        NpgsqlDataSource writers,
        bool hasNoTimeLimit,
        PostgresLock? heldLock
    )
    {
        var connection = await writers.OpenConnectionAsync();
        try
        {
            return new(connection, await connection.BeginTransactionAsync(), hasNoTimeLimit, heldLock);
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    public void AllowRetryAfterCommitSent() => _isRepeatAllowed = true;

    public async ValueTask<int[]> Execute(IReadOnlyList<Statement> statements)
    {
        if (statements.Count == 0)
        {
            return [];
        }

        await using var batch = CreateBatch(connection, transaction, statements, hasNoTimeLimit);
        try
        {
            await batch.ExecuteNonQueryAsync();
        }
        catch (PostgresException error)
            when (PostgresDialect.ToFault(error) is DatabaseFault.Constraint or DatabaseFault.Wrong)
        {
            throw new StatementFailedException(
                FailedStatementIndex(batch, error) ?? 0,
                PostgresDialect.ToFault(error) == DatabaseFault.Constraint,
                error
            );
        }

        return [.. batch.BatchCommands.Select<NpgsqlBatchCommand, int>(command => (int)command.Rows)];
    }

    public ValueTask<ImmutableArray<T>> Query<T>(IReadOnlyList<Statement> queries, Func<DatabaseRow, T> view) =>
        Query(connection, transaction, queries, view, CancellationToken.None, hasNoTimeLimit);

    public async ValueTask RunScript(string text)
    {
        await using var command = connection.CreateCommand();
        command.Transaction = transaction;
        command.CommandTimeout = hasNoTimeLimit ? 0 : command.CommandTimeout;
#pragma warning disable CA2100 // The text is one of our own scripts.
        command.CommandText = text;
#pragma warning restore CA2100
        await command.ExecuteNonQueryAsync();
    }

    public async ValueTask LockSchema() =>
        await Query([Statement.Of($"SELECT pg_advisory_xact_lock({PostgresDialect.SchemaLock})")], _ => 0);

    public async ValueTask<ImmutableArray<string>> ReadOtherLockHolders()
    {
        var own = heldLock?.SessionProcessId ?? 0;
        var processes = await this.Query(
            $"""
            SELECT coalesce(host(a.client_addr), 'the machine of the database') AS place, l.granted
            FROM pg_locks AS l LEFT JOIN pg_stat_activity AS a ON a.pid = l.pid
            WHERE l.locktype = 'advisory' AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database()) AND l.pid <> {own}
              AND ((l.classid::bigint << 32) | l.objid::bigint) = CASE WHEN l.granted THEN {PostgresDialect.ProcessLock} ELSE {PostgresDialect.SchemaLock} END
            """,
            row => (Place: row.Text("place"), Runs: row.Bool("granted"))
        );
        var running = processes.Where(it => it.Runs).ToImmutableArray();
        return running.Length > processes.Length - running.Length
            ? [.. running.Select(it => it.Place).Order(StringComparer.Ordinal)]
            : [];
    }

    public ValueTask MakeOtherProcessesRelock() =>
        RunScript($"NOTIFY {PostgresLock.Channel}, '{heldLock?.SessionProcessId}'");

    public async ValueTask Commit() => await Commit([]);

    public ValueTask<int?> ExecuteAndCommitIfExpected(IReadOnlyList<BatchStatement> steps, Action beforeCommit)
    {
        beforeCommit();
        return Commit(steps.Select(it => it.Expectation == Expectation.Nothing ? it.Statement : WithRowCountCheck(it)));
    }

    public async ValueTask DisposeAsync()
    {
        if (_committing is { IsCompleted: false } goingOn)
        {
            _ = CloseAfterCommit(goingOn);
        }
        else
        {
            await Close();
        }
    }

    /// <summary>
    /// False if the connection ended. A pooler reports that with an error of its own, which the driver blames on the
    /// first unanswered statement, although the commit may have run.
    /// </summary>
    internal static bool ProvesRollback(PostgresException error) =>
        error switch
        {
            // PostgreSQL itself sends these, after the answers to all statements that it has run.
            { SqlState: IdleInTransaction or PostgresErrorCodes.AdminShutdown } => true,
            { SqlState: ['0', '8', ..] } => false,
            _ => (error.InvariantSeverity ?? error.Severity) is not ("FATAL" or "PANIC"),
        };

    /// <summary>
    /// The same statement, but it fails if it affects too few rows. PostgreSQL then skips the rest, also the commit,
    /// and releases the locks.
    /// </summary>
    private static Statement WithRowCountCheck(BatchStatement statement) =>
        new(
            $"WITH done AS ({statement.Statement.Sql} RETURNING 1) SELECT too_few_rows() FROM done HAVING count(*) < @p{statement.Statement.Values.Length}",
            statement.Statement.Values.Add(statement.ExpectedRows)
        );

    private static int? FailedStatementIndex(NpgsqlBatch batch, PostgresException error) =>
        error.BatchCommand is NpgsqlBatchCommand command ? batch.BatchCommands.IndexOf(command) : null;

    /// <summary>
    /// Waits for the commit only as long as for a statement; then the outcome is unknown. The commit continues, and
    /// PostgreSQL hides its data until the standby has it. A warning means that somebody cancelled the wait for the
    /// standby.
    /// </summary>
    /// <param name="before">Statements to send with the commit.</param>
    /// <returns>The index of a statement that affected too few rows; null after the commit.</returns>
    private async ValueTask<int?> Commit(IEnumerable<Statement> before)
    {
        string? warning = null;
        connection.Notice += (_, it) => warning = it.Notice.MessageText;
        var sent = SendCommitWithoutTimeout([.. before, commit]);
        _committing = sent;
        var unmet = await sent.WaitAsync(
            hasNoTimeLimit || connection.CommandTimeout == 0
                ? Timeout.InfiniteTimeSpan
                : TimeSpan.FromSeconds(connection.CommandTimeout)
        );
        return unmet is null && warning is not null
            ? throw new NpgsqlException($"The outcome of the commit is unknown: {warning}")
            : unmet;
    }

    /// <summary>
    /// Sends statements that end with COMMIT, without the driver's time-out, which would cancel it. PostgreSQL limits
    /// the others.
    /// </summary>
    private async Task<int?> SendCommitWithoutTimeout(IReadOnlyList<Statement> statements)
    {
        await using var batch = CreateBatch(connection, transaction, statements, hasNoTimeLimit: true);
        try
        {
            await batch.ExecuteNonQueryAsync();
            return null;
        }
        catch (PostgresException error)
            when (ProvesRollback(error)
                && FailedStatementIndex(batch, error) is { } failed
                && failed < statements.Count - 1
            )
        {
            _hasFailedBeforeCommit = true;
            if (error.SqlState == TooFewRows)
            {
                return failed;
            }

            if (PostgresDialect.ToFault(error) is var fault and (DatabaseFault.Constraint or DatabaseFault.Wrong))
            {
                throw new StatementFailedException(failed, fault == DatabaseFault.Constraint, error);
            }

            throw;
        }
    }

    /// <summary>Keeps the connection until PostgreSQL completes the commit or the connection breaks.</summary>
    private async Task CloseAfterCommit(Task goingOn)
    {
        await goingOn.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Close();
    }

    private async ValueTask Close()
    {
        await transaction.DisposeAsync();
        await connection.DisposeAsync();
    }

    public static async ValueTask<ImmutableArray<T>> Query<T>(
        NpgsqlConnection connection,
        NpgsqlTransaction? transaction,
        IReadOnlyList<Statement> queries,
        Func<DatabaseRow, T> view,
        CancellationToken cancellation,
        bool hasNoTimeLimit = false
    )
    {
        var answer = ImmutableArray.CreateBuilder<T>();
        if (queries.Count == 0)
        {
            return [];
        }

        await using var batch = CreateBatch(connection, transaction, queries, hasNoTimeLimit);
        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        var row = new PostgresRow(reader);
        do
        {
            while (await reader.ReadAsync(cancellation))
            {
                answer.Add(view(row));
            }
        } while (await reader.NextResultAsync(cancellation));
        return answer.DrainToImmutable();
    }

    private static NpgsqlBatch CreateBatch(
        NpgsqlConnection connection,
        NpgsqlTransaction? transaction,
        IReadOnlyList<Statement> statements,
        bool hasNoTimeLimit
    )
    {
        var batch = new NpgsqlBatch(connection, transaction);
        batch.Timeout = hasNoTimeLimit ? 0 : batch.Timeout;
        foreach (var statement in statements)
        {
            var command = new NpgsqlBatchCommand(byPlace.GetOrAdd(statement.Sql, ToPositionalParameters));
            foreach (var value in statement.Values)
            {
                command.Parameters.Add(PostgresDialect.ToParameter(value));
            }

            batch.BatchCommands.Add(command);
        }

        return batch;
    }

    private static string ToPositionalParameters(string sql)
    {
        if (byPlace.Count > MaxTexts)
        {
            byPlace.Clear();
        }

        return PostgresDialect.ToPositionalParameters(sql);
    }

    private sealed class PostgresRow(NpgsqlDataReader reader) : DatabaseRow(reader)
    {
        protected override DateTimeOffset TimeAtOrdinal(int place) => new(Reader.GetDateTime(place));
    }
}
