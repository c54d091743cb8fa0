using Microsoft.Extensions.Hosting;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Measures backlogs: undelivered outbox messages, events without an anchor, changes that are not queued for webhooks.
/// </summary>
internal sealed class BacklogMetrics(
    StorageStart start,
    IDatabase database,
    Anchors anchors,
    Diagnostics diagnostics,
    MaintenanceMetrics metrics,
    TimeProvider clock
) : BackgroundService
{
    private static readonly TimeSpan between = TimeSpan.FromSeconds(10);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        await RefreshBackupMetrics(stoppingToken);
        using var timer = new PeriodicTimer(between, clock);
        do
        {
            if (diagnostics.HasBacklogListener)
            {
                await RefreshBacklogMetrics(stoppingToken);
                await RefreshBackupMetrics(stoppingToken);
            }
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private async Task RefreshBacklogMetrics(CancellationToken cancellation)
    {
        try
        {
            var (untold, oldest) = await DatabaseProbe.ReadOutboxBacklog(database, cancellation);
            diagnostics.ReportOutboxBacklog(untold, ElapsedSince(oldest));
            var next = anchors.LastAnchoredPosition() + 1;
            var unanchored = await database.Read(
                Statement.Of($"SELECT at FROM journal WHERE position = {next}"),
                row => row.TimeOrNull("at"),
                cancellation
            );
            diagnostics.ReportOldestUnanchoredEvent(ElapsedSince(unanchored.FirstOrDefault()));
            var unheard = await database.Read(
                Statement.Of(
                    $"SELECT at FROM change WHERE seq > (SELECT seq FROM webhook_fanout WHERE name = {DeliveryFanout.Changes}) ORDER BY seq LIMIT 1"
                ),
                row => row.TimeOrNull("at"),
                cancellation
            );
            diagnostics.ReportWebhookBacklog(ElapsedSince(unheard.FirstOrDefault()));
        }
        catch (Exception error) when (error is StorageException or IOException)
        {
            // Other parts report the failure. The last values stay until the database responds.
        }
    }

    private async Task RefreshBackupMetrics(CancellationToken cancellation)
    {
        try
        {
            metrics.CurrentBackupState = await BackupTimestamp.ReadBackupState(
                database,
                clock.GetUtcNow(),
                cancellation
            );
            metrics.LastBackupStarted = await BackupTimestamp.LastBackup.ReadTime(database, cancellation);
            metrics.BackupShortfallBytes = await BackupShortfall.ReadMissingBytes(database, cancellation);
        }
        catch (StorageException)
        {
            // As above.
        }
    }

    /// <summary>Never negative, although the clock of another process may be ahead.</summary>
    private TimeSpan ElapsedSince(DateTimeOffset? time) =>
        time is { } since && clock.GetUtcNow() > since ? clock.GetUtcNow() - since : TimeSpan.Zero;
}
