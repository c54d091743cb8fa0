using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>Reads what operators see of the database: never its host, name or user.</summary>
internal sealed class DatabaseProbe(
    IDatabase database,
    MaintenanceMetrics metrics,
    TimeProvider clock,
    StorageOptions options
) : IDatabaseProbe
{
    public DatabaseEngine Engine => database.Dialect == "sqlite" ? DatabaseEngine.Sqlite : DatabaseEngine.Postgres;

    public DiskStatus Disk => metrics.ReadDiskStatus();

    /// <summary>Distributions append their own name to PostgreSQL's version.</summary>
    private Statement VersionAndSizeQuery =>
        Engine == DatabaseEngine.Sqlite
            ? Statement.Of(
                $"SELECT sqlite_version() AS version, page_count * page_size AS bytes FROM pragma_page_count(), pragma_page_size()"
            )
            : Statement.Of(
                $"SELECT split_part(current_setting('server_version'), ' ', 1) AS version, pg_database_size(current_database()) AS bytes"
            );

    public static async Task<OutboxBacklog> ReadOutboxBacklog(IDatabase database, CancellationToken cancellation)
    {
        var rows = await database.Read(
            Statement.Of($"SELECT count(*) AS number, min(at) AS oldest FROM untold"),
            row => new OutboxBacklog(row.Long("number"), row.TimeOrNull("oldest")),
            cancellation
        );
        return rows[0];
    }

    public async Task<DatabaseFacts> ReadDatabaseFacts(CancellationToken cancellation)
    {
        var rows = await database.Read(
            VersionAndSizeQuery,
            row => (row.Text("version"), row.Long("bytes")),
            cancellation
        );
        var (version, bytes) = rows[0];

        // The second query is timed, because the first may have had to open a connection.
        var began = clock.GetTimestamp();
        var lastBackup = await BackupTimestamp.LastBackup.ReadTime(database, cancellation);
        var roundTrip = clock.GetElapsedTime(began);
        var lastTrial = await BackupTimestamp.LastTrialRestore.ReadTime(database, cancellation);
        var erasures =
            Engine == DatabaseEngine.Postgres ? await ErasureProgress.ReadBacklog(database, cancellation) : null;
        var firstEvent = await ReadFirstEventTime(cancellation);
        var duties = await DutyProbe.Read(database, firstEvent, clock.GetUtcNow(), cancellation);
        return new(
            version,
            bytes,
            roundTrip,
            await ReadOutboxBacklog(database, cancellation),
            lastBackup,
            lastTrial,
            erasures
        )
        {
            Backups = await BackupTimestamp.ReadBackupState(database, clock.GetUtcNow(), cancellation),
            BackupShortfall = await BackupShortfall.ReadMissingBytes(database, cancellation),
            FirstEvent = firstEvent,
            LastBackupCopy = await BackupTimestamp.LastCopy.ReadTime(database, cancellation),
            Duties = duties with { IsExempt = duties.IsExempt || options.IsSandbox },
        };
    }

    private async Task<DateTimeOffset?> ReadFirstEventTime(CancellationToken cancellation)
    {
        var query = Statement.Of($"SELECT at FROM journal ORDER BY position LIMIT 1");
        var times = await database.Read(query, row => row.TimeOrNull("at"), cancellation);
        return times.FirstOrDefault();
    }
}
