using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api.Start;
using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Tests.Start.Logging;

public class LoggingDuringTheStop
{
    [Theory]
    [InlineData("Orleans.Grain", LogLevel.Warning, false)]
    [InlineData("Orleans.Runtime.GrainTimer", LogLevel.Information, false)]
    [InlineData("Polly", LogLevel.Warning, false)]
    [InlineData("Orleans.Grain", LogLevel.Debug, true)]
    [InlineData("Orleans.Runtime.Silo", LogLevel.Warning, true)]
    [InlineData("NetworkBackend.Silo.Storage.Chain.AnchorService", LogLevel.Warning, true)]
    public void only_orleans_errors_caused_by_the_shutdown_are_suppressed(
        string category,
        LogLevel option,
        bool isLogged
    )
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton(TestClock.Provider);
        builder.ConfigureLogging(new StartOptions { LogLevel = option });
        using var services = builder.Services.BuildServiceProvider();
        var log = services.GetRequiredService<ILoggerFactory>().CreateLogger(category);
        var lifecycle = services.GetRequiredService<ServerLifecycleState>();
        Assert.True(log.IsEnabled(LogLevel.Error));
        lifecycle.MarkStarted(TestClock.Provider.GetTimestamp());
        Assert.True(log.IsEnabled(LogLevel.Error));

        lifecycle.MarkStopping();

        Assert.Equal(isLogged, log.IsEnabled(LogLevel.Error));
        Assert.True(log.IsEnabled(LogLevel.Critical));
    }
}
