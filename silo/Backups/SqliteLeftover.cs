using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// An SQLite file without events. A start that was refused after it created the file leaves one behind, which would
/// prevent a restore.
/// </summary>
internal static class SqliteLeftover
{
    /// <summary>Deletes the file if nothing was ever recorded in it. No server may use the folder.</summary>
    public static async Task DeleteIfWithoutEvents(StorageOptions options, CancellationToken cancellation)
    {
        var file = Path.Combine(options.DataFolder, DataFiles.Sqlite);
        if (!File.Exists(file) || await HasEvents(options with { IsReadOnly = true }, cancellation))
        {
            return;
        }

        foreach (var part in new[] { $"{file}-wal", $"{file}-shm", file })
        {
            File.Delete(part);
        }
    }

    private static async Task<bool> HasEvents(StorageOptions options, CancellationToken cancellation)
    {
        await using SqliteDatabase database = new(options, NullLogger<SqliteDatabase>.Instance);
        var tables = await Tables.ListNames(database, cancellation);
        if (!tables.Contains("journal"))
        {
            return false;
        }

        var positions = await database.Read(
            new Statement("SELECT position FROM journal LIMIT 1", []),
            row => row.Long("position"),
            cancellation
        );
        return positions.Length > 0;
    }
}
