namespace NetworkBackend.Api.Start.Warming;

/// <summary>
/// Does once after a start what the first visitors would otherwise wait for: .NET compiles code, and builds routes and
/// serializers, only when they are first used. It begins when the server is ready, and nothing waits for it.
/// </summary>
/// <remarks>
/// Rejected alternative: Requests to the server's own port. They would count in limits and metrics, their pages would
/// be cached, and the desk would need a session.
/// </remarks>
internal sealed partial class WarmUp(
    RoutingWarmUp routing,
    PageWarmUp pages,
    IHostApplicationLifetime lifetime,
    ILogger<WarmUp> log
) : BackgroundService
{
    /// <summary>
    /// True if <c>NETWORK_SKIP_WARM_UP</c> is set, which only a test build allows. The tests start hundreds of servers
    /// that never show these pages.
    /// </summary>
    public static bool IsSkipped => Environment.GetEnvironmentVariable("NETWORK_SKIP_WARM_UP") is { Length: > 0 };

    public static void AddTo(IServiceCollection services)
    {
        services.AddSingleton<RoutingWarmUp>().AddSingleton<PageWarmUp>();
        services.AddSingleton<IStartupFilter>(it => it.GetRequiredService<RoutingWarmUp>());
        services.AddHostedService<WarmUp>();
    }

    /// <summary>Never throws, because a failed background service stops the server.</summary>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The silo of this process stops before this service does.
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(
            stoppingToken,
            lifetime.ApplicationStopping
        );
        try
        {
            await RunAfterStart(stopping.Token).WaitAsync(stopping.Token);
            Finished();
        }
        catch (Exception) when (stopping.IsCancellationRequested)
        {
            // The server is stopping, and needs no more pages.
        }
    }

    private async Task RunAfterStart(CancellationToken cancellation)
    {
        TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var whenStarted = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(cancellation);

        foreach (var step in pages.Steps.Prepend(_ => routing.BuildRoutes()))
        {
            try
            {
                await step(cancellation);
            }
            catch (Exception failure) when (!cancellation.IsCancellationRequested)
            {
                Failed(failure.GetType().Name);
            }
        }
    }

    [LoggerMessage(LogLevel.Information, "The warm-up has finished")]
    private partial void Finished();

    [LoggerMessage(LogLevel.Warning, "A step of the warm-up failed ({Cause}); a first visitor may wait a little")]
    private partial void Failed(string cause);
}
