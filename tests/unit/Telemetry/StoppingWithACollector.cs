using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Telemetry;

namespace NetworkBackend.Tests.Telemetry;

/// <summary>
/// A process that stops waits once for a collector that never responds, and not once for each signal.
/// </summary>
public class StoppingWithACollector
{
    /// <summary>
    /// On a busy machine the three may miss each other, or one is sent again. One stop that sends them together is
    /// proof: one after the other, they never meet.
    /// </summary>
    [Fact, Trait("Size", "rest")]
    public async Task the_last_traces_metrics_and_logs_are_flushed_concurrently()
    {
        var accepted = await Stop();
        for (var attempt = 1; attempt < 5 && accepted.Distinct().Count() < 3; attempt++)
        {
            accepted = await Stop();
        }

        Assert.Equal(["/v1/logs", "/v1/metrics", "/v1/traces"], accepted.Distinct().Order());
    }

    /// <summary>Starts and stops a process; returns what its collector accepted.</summary>
    private static async Task<IEnumerable<string>> Stop()
    {
        ConcurrentQueue<string> accepted = [];
        await using var collector = await Start(accepted);
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.AddNetworkTelemetry(new() { CollectorUrl = new(collector.Urls.Single()) });
        using var host = builder.Build();
        await host.StartAsync();
        host.Services.GetRequiredService<ILoggerFactory>()
            .CreateLogger("test")
            .Log(LogLevel.Warning, default, "said", null, (it, _) => it);
        using ActivitySource source = new(Diagnostics.Name);
        source.StartActivity("commit")!.Dispose();

        await host.StopAsync();
        return accepted;
    }

    /// <summary>
    /// A collector that responds when all three signals wait for it. If one follows the other, the first ones give up.
    /// </summary>
    private static async Task<WebApplication> Start(ConcurrentQueue<string> accepted)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var app = builder.Build();
        app.Urls.Add("http://127.0.0.1:0");
        TaskCompletionSource all = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var waiting = 0;
        app.MapPost("/v1/{signal}", async http =>
        {
            if (Interlocked.Increment(ref waiting) == 3)
            {
                all.SetResult();
            }

            await all.Task.WaitAsync(http.RequestAborted);
            accepted.Enqueue(http.Request.Path.Value!);
        });
        await app.StartAsync();
        return app;
    }
}
