using NetworkBackend.Api.Health;

namespace NetworkBackend.Api.Site.Outages;

/// <summary>
/// Refreshes the copy of the centres' opening hours every five seconds, and every second while there is none or an
/// outage lasts, so that its end is noticed.
/// </summary>
internal sealed class OpeningHoursCopyService(
    OpeningHoursCopyKeeper keeper,
    OutageProbe probe,
    Readiness readiness,
    GatewayOptions options,
    IHostApplicationLifetime lifetime,
    TimeProvider clock
) : BackgroundService
{
    private const int PausesWhileAllIsWell = 5;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Silos stop before this service does, which is no outage.
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(
            stoppingToken,
            lifetime.ApplicationStopping
        );
        for (var pauses = 0L; !stopping.IsCancellationRequested; pauses++)
        {
            var hasData = lifetime.ApplicationStarted.IsCancellationRequested && !readiness.IsLoadingDemo;
            if (
                hasData
                && (keeper.CurrentOpeningHoursCopy is null || probe.IsOutage || pauses % PausesWhileAllIsWell == 0)
            )
            {
                await keeper.RefreshOpeningHoursCopy(stopping.Token);
            }

            // Nothing signals that a centre has changed, that the database has begun to hang, or that it is back.
            await Task.Delay(options.OutageFallbackTimeouts.Pause, clock, stopping.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
