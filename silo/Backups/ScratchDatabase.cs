using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// Lends an empty PostgreSQL database to a trial restore. A table lists what was there before, so that only the copy is
/// dropped, also by the next trial after a crash. The same table keeps servers, restores and migrations out meanwhile.
/// </summary>
internal static class ScratchDatabase
{
    private const long LockKey = PostgresDialect.ProcessLock + 101;

    /// <summary>What this role owns, without the parts of extensions, ranked in the order of dropping.</summary>
    private const string OwnObjects = """
        SELECT rank, catalog, id FROM (
          SELECT 1, tableoid, oid, evtowner FROM pg_event_trigger
          UNION ALL SELECT 2, tableoid, oid, relowner FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f')
          UNION ALL SELECT 3, tableoid, oid, relowner FROM pg_class WHERE relkind = 'S'
          UNION ALL SELECT 4, tableoid, oid, proowner FROM pg_proc
          UNION ALL SELECT 5, tableoid, oid, typowner FROM pg_type WHERE typtype IN ('e', 'd')
          UNION ALL SELECT 6, tableoid, oid, pubowner FROM pg_publication
          UNION ALL SELECT 7, tableoid, oid, extowner FROM pg_extension
          UNION ALL SELECT 8, tableoid, oid, nspowner FROM pg_namespace WHERE nspname !~ '^pg_') AS objects (rank, catalog, id, owner)
        WHERE pg_get_userbyid(owner) = current_user
          AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = catalog AND objid = id AND deptype = 'e')
        """;

    private const string HasTables = """
        SELECT EXISTS (
          SELECT 1 FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
          WHERE c.relkind IN ('r', 'p') AND n.nspname !~ '^(pg_|information_schema$)'
            AND (n.nspname = current_schema() OR pg_get_userbyid(c.relowner) = current_user)
            AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e'))
        """;

    private const string DropCopy = $"""
        DO $$
        DECLARE
          script text;
        BEGIN
          IF to_regclass('{StartObstacle.Trial}') IS NOT NULL THEN
            SELECT string_agg(format('DROP %s IF EXISTS %s CASCADE', named.type, named.identity), ';' ORDER BY rank) INTO script
            FROM ({OwnObjects} EXCEPT SELECT rank, catalog, id FROM {StartObstacle.Trial}) AS added, pg_identify_object(catalog, id, 0) AS named;
            EXECUTE concat(script, '; DROP TABLE IF EXISTS {StartObstacle.Trial}');
          END IF;
        END $$
        """;

    /// <summary>Runs work that fills the database, and empties it again however the work ends.</summary>
    /// <exception cref="StartRefusedException">It cannot be reached, is in use, or is not empty.</exception>
    public static async Task RunThenEmptyDatabase(
        StorageOptions options,
        Func<Task> work,
        CancellationToken cancellation
    )
    {
        await PostgresInspection.InspectAndReadLimits(options, cancellation);
        await using var pool = PostgresPool.ForLocks(options.WithLongStatementTimeout());
        await using var locked = await pool.DataSource.OpenConnectionAsync(cancellation);
        await TakeAdvisoryLock(locked);
        try
        {
            await work();
        }
        finally
        {
            // On a new connection, because the failure may have been a restart of the database.
            await using var connection = await pool.DataSource.OpenConnectionAsync(CancellationToken.None);
            await ExecuteScalar(connection, DropCopy);
        }
    }

    private static async Task TakeAdvisoryLock(NpgsqlConnection connection)
    {
        try
        {
            await ExecuteScalar(connection, FormattableString.Invariant($"SELECT pg_advisory_lock({LockKey})"));
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.LockNotAvailable)
        {
            throw new StartRefusedException(
                $"Another trial restore uses the database {connection.Database}: wait until it has ended.",
                error
            );
        }

        await ExecuteScalar(connection, DropCopy);
        if (await ExecuteScalar(connection, HasTables) is true)
        {
            throw new StartRefusedException(
                $"The database {connection.Database} has tables, and a trial restore overwrites nothing: name an empty one with --scratch-database."
            );
        }

        await ExecuteScalar(connection, $"CREATE TABLE {StartObstacle.Trial} AS {OwnObjects}");
    }

    private static async Task<object?> ExecuteScalar(NpgsqlConnection connection, string sql)
    {
        await using NpgsqlCommand command = new(sql, connection);
        return await command.ExecuteScalarAsync();
    }
}
