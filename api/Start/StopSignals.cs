using System.Runtime.InteropServices;
using NetworkBackend.Api.Health;
using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Api.Start;

/// <summary>
/// Stops the process on a signal. After SIGTERM, the server first continues for the configured delay while
/// <c>/health/ready</c> fails, so that load balancers stop sending requests. Ctrl-C and a second signal stop it
/// immediately.
/// </summary>
internal sealed class StopSignals(
    StartOptions options,
    Readiness readiness,
    IHostApplicationLifetime lifetime,
    TimeProvider clock
) : IHostLifetime, IDisposable
{
    private readonly List<PosixSignalRegistration> _registrations = [];

    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        foreach (var signal in new[] { PosixSignal.SIGINT, PosixSignal.SIGQUIT, PosixSignal.SIGTERM })
        {
            _registrations.Add(PosixSignalRegistration.Create(signal, OnSignal));
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _registrations.ForEach(it => it.Dispose());

    private void OnSignal(PosixSignalContext context)
    {
        context.Cancel = true; // the host ends the process after all services have stopped
        _ = StopApplication(
            context.Signal == PosixSignal.SIGTERM
                && lifetime.ApplicationStarted.IsCancellationRequested
                && !readiness.IsShuttingDown
        );
    }

    private async Task StopApplication(bool gently)
    {
        readiness.IsShuttingDown = true;
        if (gently)
        {
            // Load balancers do not confirm that they have noticed the failing health check. Ends early at a second
            // signal.
            await Task.Delay(TimeSpan.FromSeconds(options.DrainDelaySeconds), clock, lifetime.ApplicationStopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        lifetime.StopApplication();
    }
}
