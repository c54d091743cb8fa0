using System.Globalization;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Storage;
using Npgsql;

namespace NetworkBackend.Silo.Backups.Duties;

/// <summary>
/// Finds the PostgreSQL databases that restores have left behind: the role's other databases on the same server that
/// begin with the same event, and that no server uses.
/// </summary>
/// <remarks>
/// Rejected alternative: Record the old name at the restore. The operator has changed the connection string by then,
/// and a record would miss a forgotten rehearsal, an undone restore, and a database that was renamed or dropped.
/// </remarks>
internal static class ReplacedDatabases
{
    /// <summary>A running server holds an advisory lock in its database.</summary>
    private const string UnusedDatabasesSql = """
        SELECT d.datname::text FROM pg_database d
        WHERE d.datname <> current_database() AND d.datallowconn AND pg_get_userbyid(d.datdba) = current_user
          AND NOT EXISTS (SELECT 1 FROM pg_locks l WHERE l.locktype = 'advisory' AND l.database = d.oid)
        ORDER BY d.datname
        """;

    /// <summary>Not the event's hash, which changes with the journal key.</summary>
    private const string FirstEventSql = "SELECT stream || ' ' || at::text FROM journal ORDER BY position LIMIT 1";

    private const string LastUseSql = $"SELECT value FROM installation WHERE name = '{ClockWatch.Trusted}'";

    /// <summary>Their names, and when a server last ran on each. Empty on SQLite.</summary>
    /// <exception cref="NpgsqlException">The database in use cannot be read.</exception>
    public static async Task<IReadOnlyList<(string Name, DateTimeOffset LastUsed)>> List(StorageOptions options)
    {
        if (options.PostgresConnectionString is null)
        {
            return [];
        }

        await using var own = PostgresDatabaseCreator.CreateDataSource(
            options,
            PostgresDatabaseCreator.DatabaseName(options)
        );
        if (await ReadTexts(own, FirstEventSql) is not [var firstEvent])
        {
            return [];
        }

        List<(string, DateTimeOffset)> replaced = [];
        foreach (var name in await ReadTexts(own, UnusedDatabasesSql))
        {
            if (await TryReadLastUse(options, name, firstEvent) is { } lastUsed)
            {
                replaced.Add((name, lastUsed));
            }
        }

        return replaced;
    }

    /// <summary>Null for a database that is empty, out of reach, or belongs to something else.</summary>
    private static async Task<DateTimeOffset?> TryReadLastUse(StorageOptions options, string name, string firstEvent)
    {
        try
        {
            await using var other = PostgresDatabaseCreator.CreateDataSource(options, name);
            var firstEvents = await ReadTexts(other, FirstEventSql);
            if (!firstEvents.Contains(firstEvent))
            {
                return null;
            }

            // Only early releases stored no such time.
            var times = await ReadTexts(other, LastUseSql);
            return times is [var time]
                ? DateTimeOffset.Parse(time, CultureInfo.InvariantCulture)
                : DateTimeOffset.UnixEpoch;
        }
        catch (NpgsqlException)
        {
            return null;
        }
    }

    private static async Task<List<string>> ReadTexts(NpgsqlDataSource source, string sql)
    {
        await using var command = source.CreateCommand(sql);
        await using var reader = await command.ExecuteReaderAsync();
        List<string> texts = [];
        while (await reader.ReadAsync())
        {
            texts.Add(reader.GetString(0));
        }

        return texts;
    }
}
