using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Start;

public class StoppingAfterAFailedStart
{
    [Fact]
    public async Task a_failed_start_stops_the_running_services_and_throws_the_original_error()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder
            .Services.AddSingleton<RunningService>()
            .AddHostedService(it => it.GetRequiredService<RunningService>())
            .AddHostedService<CannotStart>();
        using var host = builder.Build();
        var running = host.Services.GetRequiredService<RunningService>();

        var error = await Assert.ThrowsAsync<IOException>(() => NetworkSilo.StartAndWaitForShutdown(host));

        Assert.Equal("no folder", error.Message);
        Assert.True(running.IsStopped);
    }

    private sealed class RunningService : IHostedService
    {
        public bool IsStopped { get; private set; }

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken)
        {
            IsStopped = true;
            return Task.CompletedTask;
        }
    }

    private sealed class CannotStart : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => throw new IOException("no folder");

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
