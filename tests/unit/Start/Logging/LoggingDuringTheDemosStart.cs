using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api.Start;
using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Tests.Start.Logging;

public class LoggingDuringTheDemosStart
{
    private const string Scheduler = "Orleans.Runtime.Scheduler.WorkItemGroup";

    private readonly SteppingClock _clock = new(TestClock.Now);

    /// <summary>The categories that a server used while it was paused during its start.</summary>
    public static TheoryData<string> Slowness =>
        [
            Scheduler,
            "Orleans.Runtime.AsyncTimer.UpdateIAmAlive",
            "Orleans.Runtime.MembershipService.LocalSiloHealthMonitor",
            "Orleans.Runtime.Watchdog",
        ];

    [Theory, MemberData(nameof(Slowness))]
    public void a_demo_warns_of_slowness_only_from_a_minute_after_its_start_until_its_stop(string category)
    {
        using var services = ConfigureLogging(new StartOptions());
        var log = services.GetRequiredService<ILoggerFactory>().CreateLogger(category);
        var lifecycle = services.GetRequiredService<ServerLifecycleState>();

        _clock.Step(TimeSpan.FromMinutes(5));
        Assert.False(log.IsEnabled(LogLevel.Warning));

        lifecycle.MarkStarted(_clock.GetTimestamp());
        _clock.Step(TimeSpan.FromSeconds(59));
        Assert.False(log.IsEnabled(LogLevel.Warning));
        Assert.True(log.IsEnabled(LogLevel.Error));

        _clock.Step(TimeSpan.FromSeconds(2));
        Assert.True(log.IsEnabled(LogLevel.Warning));

        lifecycle.MarkStopping();
        Assert.False(log.IsEnabled(LogLevel.Warning));
    }

    [Theory, MemberData(nameof(Slowness))]
    public void a_real_server_warns_of_slowness_as_soon_as_it_has_started(string category)
    {
        using var services = ConfigureLogging(new StartOptions { Empty = true });
        var log = services.GetRequiredService<ILoggerFactory>().CreateLogger(category);

        services.GetRequiredService<ServerLifecycleState>().MarkStarted(_clock.GetTimestamp());

        Assert.True(log.IsEnabled(LogLevel.Warning));
    }

    [Theory]
    [InlineData(true, LogLevel.Warning, Scheduler, LogLevel.Warning)]
    [InlineData(false, LogLevel.Debug, Scheduler, LogLevel.Warning)]
    [InlineData(false, LogLevel.Warning, Scheduler, LogLevel.Error)]
    [InlineData(false, LogLevel.Warning, "Orleans.Grain", LogLevel.Warning)]
    public void a_start_hides_nothing_else(bool isEmpty, LogLevel option, string category, LogLevel level)
    {
        using var services = ConfigureLogging(new StartOptions { Empty = isEmpty, LogLevel = option });

        Assert.True(services.GetRequiredService<ILoggerFactory>().CreateLogger(category).IsEnabled(level));
    }

    private ServiceProvider ConfigureLogging(StartOptions options)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton<TimeProvider>(_clock);
        builder.ConfigureLogging(options);
        return builder.Services.BuildServiceProvider();
    }
}
