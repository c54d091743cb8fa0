using System.Globalization;
using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// The bytes that the disk with the backups lacks for those to come. Each backup stores them, because the servers do
/// not know that disk.
/// </summary>
internal static class BackupShortfall
{
    private const string Name = "backup-shortfall";

    public static Task Write(IDatabase database, long bytes) => database.Write(async session =>
    {
        await session.Execute($"""
            INSERT INTO installation (name, value) VALUES ({Name}, {bytes.ToString(CultureInfo.InvariantCulture)})
            ON CONFLICT (name) DO UPDATE SET value = excluded.value
            """);
        await session.Commit();
        return true;
    });

    /// <summary>0 if there is room, and while other programs make the backups.</summary>
    public static async Task<long> Read(IDatabase database, CancellationToken cancellation)
    {
        var query = Statement.Of($"""
            SELECT CAST(value AS bigint) AS bytes FROM installation WHERE name = {Name}
              AND NOT EXISTS (SELECT 1 FROM installation WHERE name = {MaintenanceGrain.BackupsElsewhere})
            """);
        var stored = await database.Read(query, row => row.Long("bytes"), cancellation);
        return stored.FirstOrDefault();
    }
}
