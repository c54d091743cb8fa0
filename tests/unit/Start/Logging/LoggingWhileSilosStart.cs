using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api.Start;
using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Tests.Start.Logging;

public class LoggingWhileSilosStart
{
    [Theory]
    [InlineData("api", 59, false, false), InlineData("api", 61, false, true)]
    [InlineData("api", 5, true, true), InlineData("silo", 5, false, true)]
    public void failed_connections_are_hidden_only_in_a_gateways_first_minute_of_waiting(
        string role,
        int seconds,
        bool hasConnected,
        bool isLogged
    )
    {
        SteppingClock clock = new(TestClock.Now);
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton<TimeProvider>(clock);
        builder.ConfigureLogging(new StartOptions { Role = role });
        using var services = builder.Services.BuildServiceProvider();
        var log = services
            .GetRequiredService<ILoggerFactory>()
            .CreateLogger("Orleans.Runtime.Messaging.ConnectionManager");

        clock.Step(TimeSpan.FromSeconds(seconds));
        if (hasConnected)
        {
            services.GetRequiredService<ServerLifecycleState>().MarkStarted(clock.GetTimestamp());
        }

        Assert.Equal(isLogged, log.IsEnabled(LogLevel.Warning));
    }
}
