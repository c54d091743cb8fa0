using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api;
using NetworkBackend.Tests.Selections;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Caching;

/// <summary>Two gateways that share only the grains, and a clock that only the test moves.</summary>
internal sealed record TwoGateways(RunningGateway First, Client Second, SetClock Clock)
{
    public static async Task Run(DatabaseKind kind, Func<TwoGateways, Task> story)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(TestClock.OrdinaryDay);
        GatewayWithClock first = new(database, clock);
        try
        {
            await first.InitializeAsync();
            await using var second = Beside(first, clock);
            await second.StartAsync();
            using HttpClient http = new(new SocketsHttpHandler()) { BaseAddress = new(second.Urls.Single()) };
            await story(new(first, new(http, key: null), clock));
            await second.StopAsync();
        }
        finally
        {
            await first.DisposeAsync();
        }
    }

    private static WebApplication Beside(RunningGateway first, TimeProvider clock)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls($"http://127.0.0.1:{Ports.Take()}");
        builder.Services.AddSingleton(clock).AddSingleton(first.Services.GetRequiredService<IGrainFactory>());

        // A busy machine must not count as an outage.
        var timeout = TimeSpan.FromMinutes(1);
        builder.Services.AddGateway(
            first.Options with
            {
                OutageFallbackTimeouts = new() { ForPage = timeout, ForProbe = timeout },
            }
        );
        var app = builder.Build();
        app.MapGateway();
        return app;
    }
}
