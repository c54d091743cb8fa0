using Microsoft.Extensions.Hosting;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Stops the process when it has lost the lock on its database.</summary>
internal sealed class DatabaseLockWatchdog(DatabaseClaim claim, IHostApplicationLifetime lifetime) : IHostedService
{
    private CancellationTokenRegistration _registration;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _registration = claim.ClaimLostToken.Register(lifetime.StopApplication);
        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken) => await _registration.DisposeAsync();
}
