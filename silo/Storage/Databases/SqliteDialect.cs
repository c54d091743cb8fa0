using System.Globalization;
using Microsoft.Data.Sqlite;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>Everything that is specific to SQLite.</summary>
internal static class SqliteDialect
{
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'";

    private static readonly (string Token, string Word)[] words =
    [
        ("{text}", "TEXT"),
        ("{big}", "INTEGER"),
        ("{int}", "INTEGER"),
        ("{bool}", "INTEGER"),
        ("{time}", "TEXT"),
        ("{bytes}", "BLOB"),
        ("{blanks}", "'\t\n\r '"),
    ];

    public static string TranslateScript(string script) =>
        words.Aggregate(script, (text, word) => text.Replace(word.Token, word.Word, StringComparison.Ordinal));

    /// <summary>Times are text in UTC with a fixed length, so that they sort correctly.</summary>
    public static object ToParameter(object? value) =>
        value switch
        {
            null => DBNull.Value,
            DateTimeOffset time => time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture),
            bool flag => flag ? 1L : 0L,
            string or long or int or byte[] => value,
            _ => throw new ArgumentException($"a statement cannot have a {value.GetType().Name} as a value"),
        };

    public static DateTimeOffset ToTime(string text) =>
        DateTimeOffset.ParseExact(text, TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);

    public static DatabaseFault ToFault(Exception error) =>
        error switch
        {
            SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_FULL } => DatabaseFault.Full,

            // SQLite has no space for the index of its write-ahead log. This is the first thing that it needs.
            SqliteException { SqliteExtendedErrorCode: SQLitePCL.raw.SQLITE_IOERR_SHMSIZE } => DatabaseFault.Full,
            SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_CONSTRAINT } => DatabaseFault.Constraint,
            SqliteException
            {
                SqliteErrorCode: SQLitePCL.raw.SQLITE_ERROR
                    or SQLitePCL.raw.SQLITE_MISMATCH
                    or SQLitePCL.raw.SQLITE_RANGE
                    or SQLitePCL.raw.SQLITE_TOOBIG
            } => DatabaseFault.Wrong,
            SqliteException or IOException => DatabaseFault.Unavailable,
            _ => DatabaseFault.Wrong,
        };

    /// <summary>
    /// The settings of every connection. The journal mode is stored in the file, the others apply to one connection.
    /// </summary>
    public static string ConnectionPragmas(StorageOptions options) =>
        options.IsReadOnly
            ? BusyTimeoutPragma(options)
            : string.Create(
                CultureInfo.InvariantCulture,
                $"PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON; {BusyTimeoutPragma(options)} PRAGMA journal_size_limit = 67108864;"
            );

    /// <summary>
    /// The settings of the writing connection: also a page cache of 16 MB for the indexes that every append checks, and
    /// a checkpoint after 64 MB of write-ahead log, most of which <see cref="SqliteCheckpoints"/> has copied by then.
    /// </summary>
    public static string WriterPragmas(StorageOptions options) =>
        $"{ConnectionPragmas(options)} PRAGMA cache_size = -16384; PRAGMA wal_autocheckpoint = 16384;";

    /// <summary>Settings that could lose acknowledged data; null if there are none.</summary>
    public static string? DescribeUnsafeSettings(SqliteConnection connection)
    {
        var journal = ReadPragma(connection, "PRAGMA journal_mode");
        var synchronous = ReadPragma(connection, "PRAGMA synchronous");
        return (journal, synchronous) == ("wal", "2")
            ? null
            : $"journal_mode is {journal} and synchronous is {synchronous}";
    }

    /// <summary>
    /// Moves everything from the write-ahead log into the file and empties the log. Returns false if a reader still
    /// needs it.
    /// </summary>
    public static bool TryCheckpointAndTruncateWal(SqliteConnection connection, StorageOptions options)
    {
        // Writes must not wait for readers.
        ReadPragma(connection, "PRAGMA busy_timeout = 0");
        try
        {
            return ReadPragma(connection, "PRAGMA wal_checkpoint(TRUNCATE)") == "0";
        }
        finally
        {
            ReadPragma(connection, BusyTimeoutPragma(options));
        }
    }

    public static bool IsInTransaction(SqliteConnection connection) =>
        SQLitePCL.raw.sqlite3_get_autocommit(connection.Handle) == 0;

    private static string BusyTimeoutPragma(StorageOptions options) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"PRAGMA busy_timeout = {options.LockTimeout.TotalMilliseconds:F0};"
        );

    private static string ReadPragma(SqliteConnection connection, string pragma)
    {
        using var command = connection.CreateCommand();
        command.CommandText = pragma;
        return Convert.ToString(command.ExecuteScalar(), CultureInfo.InvariantCulture)!;
    }
}
