using System.Diagnostics.Metrics;
using NetworkBackend.Silo.Telemetry;

namespace NetworkBackend.Api.Start.Tls;

/// <summary>
/// Reports the remaining validity of the TLS certificate as a metric, and logs a daily warning before it expires.
/// </summary>
internal sealed partial class CertificateWatch(
    ServerCertificate certificate,
    TimeProvider clock,
    ILogger<CertificateWatch> log
) : BackgroundService
{
    /// <summary>
    /// How long before the expiry to warn. ACME clients renew when a third of the lifetime is left, for example 30 of
    /// 90 days, so by then the renewal has failed.
    /// </summary>
    private static readonly TimeSpan soon = TimeSpan.FromDays(14);
    private static readonly TimeSpan between = TimeSpan.FromDays(1);
    private readonly Meter _meter = new(NetworkTelemetry.Meter);

    public override void Dispose()
    {
        _meter.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _meter.CreateObservableGauge<double>(
            "network.certificate.remaining",
            () => RemainingValidity().TotalSeconds,
            "s",
            "Remaining validity of the TLS certificate; negative after its expiry."
        );
        using PeriodicTimer timer = new(between, clock);
        do
        {
            WarnIfExpiring();
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private TimeSpan RemainingValidity() => certificate.ExpiresAt(log) - clock.GetUtcNow().UtcDateTime;

    private void WarnIfExpiring()
    {
        var until = certificate.ExpiresAt(log);
        if (RemainingValidity() <= TimeSpan.Zero)
        {
            Expired(until);
        }
        else if (RemainingValidity() < soon)
        {
            Expires(until);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "The certificate has expired at {Until:O}, and clients refuse it. Renew its files; the server uses them without a restart"
    )]
    private partial void Expired(DateTime until);

    [LoggerMessage(
        LogLevel.Warning,
        "The certificate expires at {Until:O}. Renew its files; the server uses them without a restart"
    )]
    private partial void Expires(DateTime until);
}
