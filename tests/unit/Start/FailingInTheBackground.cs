using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Api.Start;

namespace NetworkBackend.Tests.Start;

[Trait("Size", "rest")]
public class FailingInTheBackground
{
    [Fact]
    public async Task a_failing_background_service_ends_the_run_with_its_exception()
    {
        InvalidOperationException bug = new("A bug");

        Assert.Same(bug, await Run((work, _) => work.SetException(bug)));
    }

    [Fact]
    public async Task a_requested_stop_ends_the_run_without_an_exception() =>
        Assert.Null(await Run((_, lifetime) => lifetime.StopApplication()));

    private static async Task<Exception?> Run(Action<TaskCompletionSource, IHostApplicationLifetime> afterStart)
    {
        TaskCompletionSource work = new();
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddHostedService(_ => new AwaitingService(work.Task));
        using var host = builder.Build();
        return await Record.ExceptionAsync(() => BackgroundServiceFailures.RunAndRethrowServiceFailure(host, async () =>
            {
                await host.StartAsync();
                afterStart(work, host.Services.GetRequiredService<IHostApplicationLifetime>());
                await host.WaitForShutdownAsync();
            }));
    }

    private sealed class AwaitingService(Task work) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => work.WaitAsync(stoppingToken);
    }
}
