using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>Looks at a PostgreSQL database before it is used. Only what endangers data is refused.</summary>
internal static class PostgresInspection
{
    private const int MinVersion = 150000;

    /// <summary>What the smallest plans leave of their 20 connections.</summary>
    private const int AssumedAvailable = 17;

    private static readonly Statement settings = new(
        "SELECT name, setting FROM pg_settings WHERE name = ANY (@p0) OR name IN ('server_version_num', 'server_encoding')",
        [PostgresDialect.MustBeOn]
    );

    private static readonly Statement limits = Statement.Of(
        $"""
        WITH others AS (SELECT datname FROM pg_stat_activity WHERE datname IS NOT NULL AND usename <> session_user)
        SELECT least(
            current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
              - coalesce(current_setting('reserved_connections', true)::int, 0) - (SELECT count(*) FROM others),
            nullif(d.datconnlimit, -1) - (SELECT count(*) FROM others WHERE datname = d.datname),
            (SELECT nullif(rolconnlimit, -1) FROM pg_roles WHERE rolname = session_user)) AS available,
          (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND granted AND database = d.oid
            AND ((classid::bigint << 32) | objid::bigint) = {PostgresDialect.ProcessLock}) AS silos
        FROM pg_database AS d WHERE d.datname = current_database()
        """
    );

    /// <exception cref="StartRefusedException">It cannot be reached, or data would not be safe in it.</exception>
    public static async Task<ConnectionLimits> InspectAndReadLimits(
        StorageOptions options,
        CancellationToken cancellation
    )
    {
        try
        {
            await using var pool = PostgresPool.ForInspection(options);
            await using var connection = await pool.DataSource.OpenConnectionAsync(cancellation);
            var found = await PostgresSession.Query(
                connection,
                null,
                [settings],
                row => (row.Text("name"), row.Text("setting")),
                cancellation
            );
            foreach (var (name, setting) in found)
            {
                DemandSafeSetting(name, setting);
            }

            var isBehindPooler = await ReadSessionProcessId(connection, cancellation) != connection.ProcessID;
            if (isBehindPooler)
            {
                await DemandUnsharedSession(pool, connection, cancellation);
            }

            await DemandRightToCreateTables(connection, cancellation);
            return await ReadLimits(connection, isBehindPooler, cancellation);
        }
        catch (Exception error)
            when (error is NpgsqlException or TimeoutException or System.Net.Sockets.SocketException)
        {
            throw new StartRefusedException(
                $"The PostgreSQL database cannot be reached: {error.Message}{AdviceForConnectionError(error)}",
                error
            );
        }
    }

    /// <summary>PostgreSQL's process id of a session. A pooler tells the driver one that it has made up.</summary>
    public static async Task<int> ReadSessionProcessId(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using NpgsqlCommand command = new("SELECT pg_backend_pid()", connection);
        return (int)(await command.ExecuteScalarAsync(cancellation))!;
    }

    /// <summary>
    /// At some providers, the owner of a database does not own its schema. One that has the tables is left alone.
    /// </summary>
    private static async Task DemandRightToCreateTables(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var query = Statement.Of(
            $"""
            SELECT format('GRANT ALL ON SCHEMA %I TO %I', coalesce(current_schema(), 'public'), current_user) AS advice
            WHERE to_regclass('schema_script') IS NULL AND NOT coalesce(has_schema_privilege(current_schema(), 'CREATE'), FALSE)
            """
        );
        if (
            await PostgresSession.Query(connection, null, [query], row => row.Text("advice"), cancellation)
            is [var advice]
        )
        {
            throw new StartRefusedException(
                $"The database role may not create tables: run {advice} in that database as its administrator."
            );
        }
    }

    private static async Task<ConnectionLimits> ReadLimits(
        NpgsqlConnection connection,
        bool isBehindPooler,
        CancellationToken cancellation
    )
    {
        try
        {
            var rows = await PostgresSession.Query(
                connection,
                null,
                [limits],
                row => new ConnectionLimits((int)row.Long("available"), isBehindPooler, (int)row.Long("silos")),
                cancellation
            );
            return rows[0];
        }
        catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.InsufficientPrivilege)
        {
            return new(AssumedAvailable, isBehindPooler, RunningSilos: 0);
        }
    }

    /// <summary>A pooler that shares sessions gives two clients the same one, or one client several in turn.</summary>
    private static async Task DemandUnsharedSession(
        PostgresPool pool,
        NpgsqlConnection connection,
        CancellationToken cancellation
    )
    {
        await using var other = await pool.DataSource.OpenConnectionAsync(cancellation);
        var own = await ReadSessionProcessId(connection, cancellation);
        if (
            await ReadSessionProcessId(connection, cancellation) != own
            || await ReadSessionProcessId(other, cancellation) == own
            || await ReadSessionProcessId(connection, cancellation) != own
        )
        {
            throw new StartRefusedException(
                "The pooler in front of PostgreSQL shares sessions between clients, so no lock could keep a second server out: "
                    + "set pool_mode = session, or connect to PostgreSQL's own port."
            );
        }
    }

    private static string AdviceForConnectionError(Exception error) =>
        error switch
        {
            { InnerException: System.Security.Authentication.AuthenticationException } =>
                ". Use the host name in its certificate, and name a provider's own authority with Root Certificate= in the connection string.",
            _ when error.Message.StartsWith("SSL connection requested", StringComparison.Ordinal) =>
                " Turn on TLS in the database, or add SSL Mode=Prefer to the connection string if you trust the network.",
            PostgresException { SqlState: PostgresErrorCodes.TooManyConnections } =>
                ". End other connections to it, or raise its limit.",
            _ => "",
        };

    private static void DemandSafeSetting(string name, string setting)
    {
        var sentence = (name, setting) switch
        {
            ("server_version_num", _)
                when int.Parse(setting, System.Globalization.CultureInfo.InvariantCulture) < MinVersion =>
                "The PostgreSQL database is older than version 15: upgrade it.",
            ("server_encoding", not "UTF8") =>
                $"The PostgreSQL database has the encoding {setting}, which cannot store every text: create it again with ENCODING 'UTF8'.",
            ("synchronous_commit", not ("on" or "remote_apply")) =>
                $"The PostgreSQL database could lose acknowledged data: its setting {name} is {setting}, but must be on or remote_apply. With local or remote_write, a commit does not wait until a standby has written it to disk.",
            (_, "off") =>
                $"The PostgreSQL database could lose acknowledged data: its setting {name} is off, but must be on.",
            _ => null,
        };
        StartRefusedException.ThrowIfReasonGiven(sentence);
    }
}
