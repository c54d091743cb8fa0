using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Running;
using NetworkBackend.Tests.Sources;
using NetworkBackend.Tests.Storage;
using Orleans.Configuration;

namespace NetworkBackend.Tests.Silo;

/// <summary>What every silo in a test's process has in common.</summary>
internal static class TestSilo
{
    /// <summary>
    /// Adds a silo with the tests' clock and time limits. It calls no other machine, and keeps its warnings for a
    /// failure.
    /// </summary>
    public static void AddTestSilo(this IHostApplicationBuilder builder, SiloSettings settings)
    {
        builder.Logging.ClearProviders().SetMinimumLevel(LogLevel.Warning).AddProvider(ServerWarnings.Current);

        // These warn at every start: of the garbage collector, and of a check that has not run yet.
        builder
            .Logging.AddFilter("Orleans.Runtime.Watchdog", LogLevel.Error)
            .AddFilter("Orleans.Runtime.Silo", LogLevel.Error);
        builder.Services.AddSingleton(TestClock.Provider);
        builder.AddNetworkSilo(settings);
        builder.Services.Replace(ServiceDescriptor.Singleton(Databases.WithLongLimits(settings.Storage)));
        builder.Services.Configure<SiloMessagingOptions>(options => options.ResponseTimeout = TimeSpan.FromMinutes(2));
        builder.Services.Replace(ServiceDescriptor.Singleton(new StatusTimeLimit(TimeSpan.FromMinutes(1))));

        // Tests move their clock to let time pass, which is neither a jump nor downtime.
        builder.Services.Replace(ServiceDescriptor.Singleton(new ClockLimits(TimeSpan.MaxValue, TimeSpan.MaxValue)));
        OnThisMachine.Stay(builder.Services);
    }

    /// <summary>
    /// Prepares the database, starts the host and lets it begin. If a step fails, nothing of the host keeps running.
    /// </summary>
    public static async Task StartOrDispose(this IHost host, Func<Task> begin)
    {
        try
        {
            await NetworkSilo.PrepareStorage(host.Services, CancellationToken.None);
            await host.StartAsync();
            await begin();
        }
        catch
        {
            // The error of the start says what is wrong; those of services that were never started do not.
            await host.StopAndDispose().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }

    /// <summary>Disposes the host also if it fails to stop.</summary>
    public static async Task StopAndDispose(this IHost host)
    {
        await using ((IAsyncDisposable)host)
        {
            await host.StopAsync();
        }
    }
}
