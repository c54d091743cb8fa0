using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;

namespace NetworkBackend.Silo.Telemetry;

/// <summary>
/// Exports the remaining traces, metrics and logs when the process stops. OpenTelemetry does this one signal after the
/// other, so that a collector that accepts connections and never responds would delay the stop for each of them.
/// </summary>
/// <param name="services">
/// Has the providers. They export once they exist, and a start that is refused should not create them.
/// </param>
internal sealed class FinalTelemetryExport(IServiceProvider services) : IHostedLifecycleService
{
    public Task StoppedAsync(CancellationToken cancellationToken)
    {
        var traces = services.GetRequiredService<TracerProvider>();
        var metrics = services.GetRequiredService<MeterProvider>();
        var logs = services.GetRequiredService<LoggerProvider>();
        var timeout = (int)NetworkTelemetry.Timeout.TotalMilliseconds;
        return Task.WhenAll(
            Task.Run(() => traces.Shutdown(timeout), CancellationToken.None),
            Task.Run(() => metrics.Shutdown(timeout), CancellationToken.None),
            Task.Run(() => logs.Shutdown(timeout), CancellationToken.None)
        );
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
