using System.Globalization;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Npgsql;
using NpgsqlTypes;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>Everything that is specific to PostgreSQL.</summary>
internal static partial class PostgresDialect
{
    /// <summary>Locked during schema migrations. Any number that no other advisory lock uses.</summary>
    public const long SchemaLock = 5_207_081_906_455_313_417;

    /// <summary>Locked by each process as long as it runs.</summary>
    public const long ProcessLock = 5_207_081_906_455_313_418;

    private const int SecondsPerHost = 5;

    /// <summary>Settings without which a power cut could lose acknowledged data.</summary>
    public static readonly string[] MustBeOn = ["fsync", "full_page_writes", "synchronous_commit"];

    private static readonly (string Token, string Word)[] words =
    [
        ("{text}", "text COLLATE \"C\""),
        ("{big}", "bigint"),
        ("{int}", "integer"),
        ("{bool}", "boolean"),
        ("{time}", "timestamptz"),
        ("{bytes}", "bytea"),
        ("{blanks}", "'\t\n\r '"),
    ];

    public static string TranslateScript(string script) =>
        words.Aggregate(script, (text, word) => text.Replace(word.Token, word.Word, StringComparison.Ordinal));

    /// <summary>Converts named parameters to positional ones, which saves the driver a lookup.</summary>
    public static string ToPositionalParameters(string sql) =>
        NamedParameterPattern()
            .Replace(sql, static name =>
                "$"
                + (int.Parse(name.Groups[1].ValueSpan, CultureInfo.InvariantCulture) + 1).ToString(
                    CultureInfo.InvariantCulture
                )
            );

    public static NpgsqlParameter ToParameter(object? value) =>
        value switch
        {
            null => new() { Value = DBNull.Value },
            string text => new NpgsqlParameter<string> { TypedValue = text },
            long number => new NpgsqlParameter<long> { TypedValue = number },
            int number => new NpgsqlParameter<int> { TypedValue = number },
            bool flag => new NpgsqlParameter<bool> { TypedValue = flag },
            DateTimeOffset time => new NpgsqlParameter<DateTime> { TypedValue = time.UtcDateTime },
            byte[] bytes => new NpgsqlParameter<byte[]> { TypedValue = bytes },
            string[] column => new NpgsqlParameter<string[]> { TypedValue = column },
            long[] column => new NpgsqlParameter<long[]> { TypedValue = column },
            DateTime[] column => new NpgsqlParameter<DateTime[]> { TypedValue = column },
            long?[] column => new NpgsqlParameter<long?[]> { TypedValue = column },
            bool?[] column => new NpgsqlParameter<bool?[]> { TypedValue = column },

            // Without a value, the driver would take it for timestamps without a time zone, and could not use the
            // prepared statement.
            DateTime?[] column => new NpgsqlParameter<DateTime?[]>
            {
                TypedValue = column,
                NpgsqlDbType = NpgsqlDbType.Array | NpgsqlDbType.TimestampTz,
            },
            byte[][] column => new NpgsqlParameter<byte[][]> { TypedValue = column },
            _ => throw new ArgumentException($"a statement cannot have a {value.GetType().Name} as a value"),
        };

    public static DatabaseFault ToFault(Exception error) =>
        error switch
        {
            PostgresException { SqlState: PostgresErrorCodes.DiskFull } => DatabaseFault.Full,
            PostgresException { SqlState: ['2', '3', ..] } => DatabaseFault.Constraint,
            PostgresException { SqlState: ['2', '2', ..] or ['4', '2', ..] or ['0', 'A', ..] or ['5', '4', ..] } =>
                DatabaseFault.Wrong,
            NpgsqlException or TimeoutException or SocketException or IOException => DatabaseFault.Unavailable,
            _ => DatabaseFault.Wrong,
        };

    /// <summary>
    /// The connection string for reads. Sessions are not reset, so they keep what <see cref="PostgresPool"/> has set.
    /// </summary>
    public static NpgsqlConnectionStringBuilder ReaderConnectionSettings(StorageOptions options)
    {
        var builder = PostgresConnectionStrings.Parse(options.PostgresConnectionString);
        builder.NoResetOnClose = true;
        builder.MaxAutoPrepare = 200;
        builder.AutoPrepareMinUsages = 2;
        builder.IncludeFailedBatchedCommand = true; // says which request of a batch failed
        SetUnlessConfigured(builder, "Application Name", () => builder.ApplicationName = "network-backend");
        SetUnlessConfigured(builder, "Maximum Pool Size", () =>
            builder.MaxPoolSize = PoolSizes.Default.ReadConnections
        );
        SetUnlessConfigured(builder, "Command Timeout", () =>
            builder.CommandTimeout = (int)options.StatementTimeout.TotalSeconds + 5
        );
        SetUnlessConfigured(builder, "Keepalive", () => builder.KeepAlive = 30);
        if (HasSeveralHosts(builder))
        {
            // A standby would return outdated data.
            SetUnlessConfigured(builder, "Target Session Attributes", () =>
                builder.TargetSessionAttributes = "primary"
            );
        }

        return builder;
    }

    /// <summary>
    /// The connection string for writes. The driver must not cancel a slow commit, because PostgreSQL would then stop
    /// waiting for a standby. Keepalives detect a dead connection.
    /// </summary>
    public static NpgsqlConnectionStringBuilder WriterConnectionSettings(StorageOptions options)
    {
        var builder = ReaderConnectionSettings(options);
        builder.CancellationTimeout = -1;
        if (builder.Host?.StartsWith('/') != true)
        {
            // Unix sockets do not support keepalives.
            builder.TcpKeepAlive = true;
            SetUnlessConfigured(builder, "Tcp Keepalive Time", () => builder.TcpKeepAliveTime = 10);
            SetUnlessConfigured(builder, "Tcp Keepalive Interval", () => builder.TcpKeepAliveInterval = 2);
        }

        builder.MinPoolSize = 0;
        builder.MaxPoolSize = PoolSizes.Default.WriteConnections;
        return builder;
    }

    /// <summary>The connection string for a session that ends with its connection, such as that of a lock.</summary>
    public static NpgsqlConnectionStringBuilder LockConnectionSettings(StorageOptions options)
    {
        var builder = ReaderConnectionSettings(options);
        builder.Pooling = false;
        builder.KeepAlive = 0;
        if (HasSeveralHosts(builder))
        {
            // These connections search for the primary. A silent host must not hold them up, nor an outdated role.
            SetUnlessConfigured(builder, "Timeout", () => builder.Timeout = SecondsPerHost);
            SetUnlessConfigured(builder, "Host Recheck Seconds", () => builder.HostRecheckSeconds = 0);
        }

        return builder;
    }

    public static bool HasSeveralHosts(NpgsqlConnectionStringBuilder builder) => builder.Host?.Contains(',') == true;

    /// <summary>The size of the pool that the operator has chosen; null for none.</summary>
    public static int? ChosenPoolSize(StorageOptions options)
    {
        NpgsqlConnectionStringBuilder given = new(options.PostgresConnectionString);
        return given.ShouldSerialize("Maximum Pool Size") ? given.MaxPoolSize : null;
    }

    private static void SetUnlessConfigured(NpgsqlConnectionStringBuilder builder, string given, Action set)
    {
        if (!builder.ContainsKey(given) || !builder.ShouldSerialize(given))
        {
            set();
        }
    }

    [GeneratedRegex(@"@p(\d+)", RegexOptions.CultureInvariant)]
    private static partial Regex NamedParameterPattern();
}
