using NetworkBackend.Api.Health;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start;

/// <summary>
/// Stops the host when the copy job has found erasures that this machine lacks. Only a start can repeat them, because
/// grains and caches have the erased data in memory.
/// </summary>
internal sealed partial class CopiedErasuresWatch(
    SiloSettings settings,
    Readiness readiness,
    IHostApplicationLifetime lifetime,
    TimeProvider clock,
    ILogger<CopiedErasuresWatch> log
) : BackgroundService
{
    private static readonly TimeSpan interval = TimeSpan.FromSeconds(2);

    private bool _hasStoppedHost;

    /// <summary>True if this has stopped the host, and no signal has asked the process to end.</summary>
    public bool IsRestartDue => _hasStoppedHost && !readiness.IsShuttingDown;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using PeriodicTimer timer = new(interval, clock);
        while (!_hasStoppedHost && await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (lifetime.ApplicationStarted.IsCancellationRequested && settings.HasErasuresToRepeat)
            {
                Restarting();
                _hasStoppedHost = true;
                lifetime.StopApplication();
            }
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The copy has erasures that this machine lacks, so the server starts again to repeat them"
    )]
    private partial void Restarting();
}
