using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Checks the clock every minute, and gets the work in the background going again after it was set back.
/// </summary>
internal sealed partial class ClockCheckService(
    ClockWatch watch,
    IEventStore store,
    IGrainFactory grains,
    MaintenanceMetrics metrics,
    TimeProvider clock,
    ILogger<ClockCheckService> log
) : BackgroundService
{
    private static readonly TimeSpan between = TimeSpan.FromMinutes(1);
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private DateTimeOffset _last;

    /// <summary>The check at a start. The process before may have had any time.</summary>
    public async Task CheckAndCorrectAtStart(CancellationToken cancellation)
    {
        _last = clock.Now();
        metrics.IsClockDoubted = !await watch.VerifyClockAndStoreTime(cancellation);
        await store.Write(FutureDatedTimes.CorrectionStatements(_last), _last, cancellation);
        _begun.TrySetResult();
    }

    /// <summary>The check while the server runs.</summary>
    public async Task CheckAndRecoverFromSetback(CancellationToken cancellation)
    {
        var now = clock.Now();
        metrics.IsClockDoubted = !await watch.VerifyClockAndStoreTime(cancellation);
        if (now < _last - ClockWatch.Tolerance)
        {
            await store.Write(FutureDatedTimes.CorrectionStatements(now), now, cancellation);

            // Their reminders have a stored start, too.
            await Task.WhenAll(
                grains.Courier.Start(cancellation),
                grains.Alarm.Start(cancellation),
                grains.Poller.Start(cancellation),
                grains.Mailer.Start(cancellation),
                grains.HearingWatch.Start(cancellation),
                grains.Hub.Start(cancellation),
                grains.Dispatcher.Start(cancellation),
                grains.VenueChangeRelay.Start(cancellation)
            );
        }

        _last = now;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await _begun.Task.WaitAsync(stoppingToken);
        using PeriodicTimer timer = new(between, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await CheckAndRecoverFromSetback(stoppingToken);
            }
            catch (Exception error) when (error is StorageException or TimeoutException or OrleansException)
            {
                NotChecked(error);
            }
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The clock could not be compared with the last trusted time; it is tried again in a minute"
    )]
    private partial void NotChecked(Exception error);
}
