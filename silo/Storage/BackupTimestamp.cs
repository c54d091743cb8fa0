using System.Globalization;
using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Stores when something was last done with backups, so that every server on the database can report it.
/// </summary>
internal sealed class BackupTimestamp(string name)
{
    /// <summary>A nightly backup may fail once.</summary>
    private static readonly TimeSpan maxRecentAge = TimeSpan.FromDays(2);

    /// <summary>When the last complete backup began.</summary>
    public static BackupTimestamp LastBackup { get; } = new("backup");

    /// <summary>When the backups were last copied to another machine.</summary>
    public static BackupTimestamp LastCopy { get; } = new(MaintenanceGrain.LastBackupCopy);

    /// <summary>When a trial restore last succeeded.</summary>
    public static BackupTimestamp LastTrialRestore { get; } = new("restore-trial");

    public static async Task<BackupState> ReadBackupState(
        IDatabase database,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (await new BackupTimestamp(MaintenanceGrain.BackupsElsewhere).ReadTime(database, cancellation) is not null)
        {
            return BackupState.Elsewhere;
        }

        return await LastBackup.ReadTime(database, cancellation) switch
        {
            null => BackupState.Missing,
            { } last when (now - last).Duration() > maxRecentAge => BackupState.Old,
            _ => BackupState.Recent,
        };
    }

    public Task WriteTime(IDatabase database, DateTimeOffset time) =>
        database.RunInTransaction(async session =>
        {
            await session.Execute([InstallationTimes.SetStatement(name, time)]);
            await session.Commit();
            return true;
        });

    /// <summary>The time; null if it was never done.</summary>
    public async Task<DateTimeOffset?> ReadTime(IDatabase database, CancellationToken cancellation)
    {
        var values = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name = {name}"),
            row => row.Text("value"),
            cancellation
        );
        return values is [var value] ? DateTimeOffset.Parse(value, CultureInfo.InvariantCulture) : null;
    }
}
