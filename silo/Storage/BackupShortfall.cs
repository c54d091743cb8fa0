using System.Globalization;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// The bytes that the disk with the backups lacks for those to come. Each backup stores them, because the servers do
/// not know that disk.
/// </summary>
internal static class BackupShortfall
{
    private const string Regular = "backup-shortfall";
    private const string Latest = "latest-backup-shortfall";

    /// <summary>Stores what a regular backup measured, in place of all earlier figures.</summary>
    public static Task WriteAfterRegularBackup(IDatabase database, long bytes) =>
        WriteValues(database, [Regular, Latest], bytes);

    /// <summary>Keeps the regular backups' figure: a single backup knows neither their disk nor their number.</summary>
    public static Task WriteAfterSingleBackup(IDatabase database, long bytes) => WriteValues(database, [Latest], bytes);

    /// <summary>0 if there is room, and while other programs make the backups.</summary>
    public static async Task<long> ReadMissingBytes(IDatabase database, CancellationToken cancellation)
    {
        var query = Statement.Of(
            $"""
            SELECT CAST(value AS bigint) AS bytes FROM installation WHERE name IN ({Regular}, {Latest})
              AND NOT EXISTS (SELECT 1 FROM installation WHERE name = {MaintenanceGrain.BackupsElsewhere})
            """
        );
        var stored = await database.Read(query, row => row.Long("bytes"), cancellation);
        return stored.DefaultIfEmpty().Max();
    }

    private static Task<bool> WriteValues(IDatabase database, string[] names, long bytes) =>
        database.RunInTransaction(async session =>
        {
            var value = bytes.ToString(CultureInfo.InvariantCulture);
            foreach (var name in names)
            {
                await session.Execute(
                    $"""
                    INSERT INTO installation (name, value) VALUES ({name}, {value})
                    ON CONFLICT (name) DO UPDATE SET value = excluded.value
                    """
                );
            }

            await session.Commit();
            return true;
        });
}
