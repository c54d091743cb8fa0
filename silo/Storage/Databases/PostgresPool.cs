using System.Data.Common;
using Npgsql;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Connections for one purpose. Each gets its settings by <c>SET</c> when it opens: poolers refuse or ignore start
/// parameters. The driver's pool has a fixed size, and Orleans takes this one before the database is reached, so the
/// driver's is replaced to shrink it.
/// </summary>
internal sealed class PostgresPool : DbDataSource
{
    /// <summary>A former primary can return as a standby, which has outdated data.</summary>
    private const string RefuseStandby = """
        DO $$ BEGIN
          IF pg_is_in_recovery() THEN RAISE 'this host is a standby' USING ERRCODE = 'cannot_connect_now'; END IF;
        END $$;
        """;

    private readonly string _purpose;
    private readonly NpgsqlConnectionStringBuilder _target;
    private readonly string? _settings;

    /// <summary>Those of former primaries stay, because callers may still use them.</summary>
    private readonly Dictionary<PostgresEndpoint, NpgsqlDataSource> _byPrimary = [];
    private NpgsqlDataSource _initial;

    private PostgresPool(string purpose, NpgsqlConnectionStringBuilder target, string? settings)
    {
        _purpose = purpose;
        _target = target;
        _settings = settings;
        if (target.Pooling && target.TargetSessionAttributes == "primary")
        {
            _settings = RefuseStandby + settings;
        }

        _initial = BuildDataSource(target, purpose);
        DataSource = _initial;
    }

    public NpgsqlDataSource DataSource { get; private set; }

    public override string ConnectionString => DataSource.ConnectionString;

    public static PostgresPool ForReads(StorageOptions options) =>
        new("reads", PostgresDialect.ReaderConnectionSettings(options), CommonSettingsSql(options));

    /// <summary>
    /// Statements find rows by key, and a cached plan from when a table was small must not scan it after it has grown.
    /// PostgreSQL reports a cancelled wait for a standby with a warning, which no setting may suppress.
    /// </summary>
    public static PostgresPool ForWrites(StorageOptions options) =>
        new(
            "writes",
            PostgresDialect.WriterConnectionSettings(options),
            $"{CommonSettingsSql(options)} SET enable_seqscan = off; SET jit = off; SET client_min_messages = warning"
        );

    /// <summary>
    /// PostgreSQL must not close the idle session of a lock, and must release that of a lost machine within seconds.
    /// </summary>
    public static PostgresPool ForLocks(StorageOptions options) =>
        new(
            "locks",
            PostgresDialect.LockConnectionSettings(options),
            $"""
            {CommonSettingsSql(options)} SET idle_session_timeout = 0;
            SET tcp_keepalives_idle = 2; SET tcp_keepalives_interval = 1; SET tcp_keepalives_count = 2
            """
        );

    /// <summary>
    /// Connections that leave no setting or prepared statement in a session, which a pooler might share.
    /// </summary>
    public static PostgresPool ForInspection(StorageOptions options)
    {
        var target = PostgresDialect.LockConnectionSettings(options);
        target.MaxAutoPrepare = 0;
        target.CommandTimeout = target.Timeout;
        return new("inspection", target, settings: null);
    }

    /// <summary>Lowers the number of connections. Call it before the pool is used.</summary>
    public async Task ShrinkTo(int size)
    {
        if (size < _target.MaxPoolSize)
        {
            _target.MinPoolSize = Math.Min(_target.MinPoolSize, size);
            _target.MaxPoolSize = size;
            var larger = _initial;
            _initial = BuildDataSource(_target, _purpose);
            DataSource = _initial;
            await larger.DisposeAsync();
        }
    }

    /// <summary>
    /// Sends new connections to one of several hosts. Running work is left alone. One call at a time.
    /// </summary>
    public void SendNewConnectionsToPrimary(PostgresEndpoint primary)
    {
        if (!PostgresDialect.HasSeveralHosts(_target))
        {
            return;
        }

        if (!_byPrimary.TryGetValue(primary, out var source))
        {
            source = BuildDataSource(ConnectionStringFor(primary), $"{_purpose} {primary}");
            _byPrimary.Add(primary, source);
        }

        DataSource = source;
    }

    /// <summary>
    /// Gives a connection the settings of this pool. <c>RESET</c> would return to those of the database instead.
    /// </summary>
    public async Task ApplySettings(NpgsqlConnection connection)
    {
        await using var command = SettingsCommand(connection);
        await command.ExecuteNonQueryAsync();
    }

    protected override DbConnection CreateDbConnection() => DataSource.CreateConnection();

    protected override async ValueTask DisposeAsyncCore()
    {
        foreach (var source in _byPrimary.Values.Append(_initial))
        {
            await source.DisposeAsync();
        }

        await base.DisposeAsyncCore();
    }

    /// <summary>
    /// Random reads are cheap on SSDs, and the planner must know that: otherwise it scans and joins whole tables.
    /// </summary>
    private static string CommonSettingsSql(StorageOptions options) =>
        FormattableString.Invariant(
            $"""
            SET timezone = 'UTC'; SET random_page_cost = 1.1;
            SET idle_in_transaction_session_timeout = {options.IdleTransactionTimeout.TotalMilliseconds:F0};
            SET lock_timeout = {options.LockTimeout.TotalMilliseconds:F0};
            SET statement_timeout = {options.StatementTimeout.TotalMilliseconds:F0};
            {(options.IsReadOnly ? "SET default_transaction_read_only = on;" : "")}
            """
        );

    private NpgsqlConnectionStringBuilder ConnectionStringFor(PostgresEndpoint primary)
    {
        NpgsqlConnectionStringBuilder narrowed = new(_target.ConnectionString);
        if (_target.Pooling)
        {
            // The driver would try the other hosts whenever the pool is full, and wait for a silent one.
            narrowed.Host = primary.Host;
            narrowed.Port = primary.Port;
            narrowed.Remove("Target Session Attributes");
        }
        else
        {
            // The lock's connection has to find the next primary, too.
            narrowed.Host = string.Join(',', PostgresEndpoint.ParseAll(_target).OrderBy(it => it != primary));
        }

        return narrowed;
    }

    /// <summary>With built-in types only: loading the others would delay the first connection.</summary>
    private NpgsqlDataSource BuildDataSource(NpgsqlConnectionStringBuilder connection, string name)
    {
        // The metrics of pools with the same name would hide each other.
        var builder = new NpgsqlDataSourceBuilder(connection.ConnectionString) { Name = name };
        builder.ConfigureTypeLoading(types => types.EnableTypeLoading(false));
        if (_settings is not null)
        {
            builder.UsePhysicalConnectionInitializer(ApplySettingsBlocking, ApplySettings);
        }

        return builder.Build();
    }

    private void ApplySettingsBlocking(NpgsqlConnection connection)
    {
        using var command = SettingsCommand(connection);
        command.ExecuteNonQuery();
    }

    /// <summary>
    /// It has the time limit for connecting, because a full pooler accepts a client and lets its first statement wait.
    /// </summary>
    private NpgsqlCommand SettingsCommand(NpgsqlConnection connection) =>
        new(_settings, connection) { CommandTimeout = _target.Timeout };
}
