using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Logs a warning at the start, and every hour, while the disk with the data folder is almost full.</summary>
internal sealed partial class DiskWatch(
    SiloSettings settings,
    MaintenanceMetrics metrics,
    TimeProvider clock,
    ILogger<DiskWatch> log
) : BackgroundService
{
    private static readonly TimeSpan between = TimeSpan.FromHours(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using PeriodicTimer timer = new(between, clock);
        do
        {
            if (metrics.ReadDiskStatus() is { State: not DiskState.Sufficient, Free: { } free })
            {
                AlmostFull(settings.DataFolder, free / (1024 * 1024));
            }
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The disk with the data folder '{Folder}' is almost full: {Free} MiB free. Make room: the server cannot write when the disk is full"
    )]
    private partial void AlmostFull(string folder, long free);
}
