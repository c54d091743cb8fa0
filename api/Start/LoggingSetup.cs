using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;
using NetworkBackend.Api.Start.Logging;
using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Api.Start;

/// <summary>Configures logging.</summary>
internal static class LoggingSetup
{
    /// <summary>Categories with a fixed minimum level, independent of the option.</summary>
    private static readonly (string Category, LogLevel Level)[] fixedLevels =
    [
        // These log complete URLs, with search terms and secret callback paths, and parts of invalid requests.
        ("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.Warning),
        ("Microsoft.AspNetCore.Server.Kestrel.BadRequests", LogLevel.Warning),
        ("Microsoft.AspNetCore.Routing", LogLevel.Information),
        // This recommends server garbage collection, which costs more memory than it gains on a small machine. Real
        // problems are logged as errors.
        ("Orleans.Runtime.Silo", LogLevel.Error),
    ];

    /// <summary>
    /// Categories that are silent during start and stop. A failed start is reported in one sentence instead. Orleans'
    /// watchdog mistakes an early stop for a hanging silo, and other parts report an interrupted start as errors.
    /// </summary>
    private static readonly string[] whileServing =
    [
        "Microsoft.Extensions.Hosting.Internal.Host",
        "Orleans.Runtime.Watchdog",
        "Orleans.Runtime.ReminderService",
        "Orleans.Runtime.SiloLifecycleSubject",
        "Orleans.Runtime.MembershipService.MembershipTableManager",
        "Orleans.Metadata",
        "Orleans.Messaging",
    ];

    /// <summary>
    /// Categories that log only critical errors during the stop, except for debugging. Orleans and its retries report
    /// each timer, call and activation that the stop interrupts, with a stack trace. That work is done after the next
    /// start.
    /// </summary>
    private static readonly string[] untilStopping = ["Orleans", "Polly"];

    /// <summary>Categories whose warnings are about a busy machine: slow turns, late timers and stalls.</summary>
    private static readonly string[] aboutSlowness =
    [
        "Orleans.Runtime.Scheduler.WorkItemGroup",
        "Orleans.Runtime.AsyncTimer",
        "Orleans.Runtime.MembershipService.LocalSiloHealthMonitor",
        "Orleans.Runtime.Watchdog",
    ];

    /// <summary>Orleans' monitors report a stall at their next check, which can come after the start.</summary>
    private static readonly TimeSpan quietAfterDemoStart = TimeSpan.FromMinutes(1);

    /// <summary>How long silos may need when a whole cluster starts at once.</summary>
    private static readonly TimeSpan usualStartOfSilos = TimeSpan.FromMinutes(1);

    public static void ConfigureLogging(this WebApplicationBuilder builder, StartOptions options)
    {
        var logging = builder.Logging.ClearProviders().SetMinimumLevel(options.LogLevel);
        foreach (var (category, level) in fixedLevels)
        {
            logging.AddFilter(category, options.LogLevel > level ? options.LogLevel : level);
        }

        ServerLifecycleState lifecycle = new();
        builder.Services.AddSingleton(lifecycle);
        foreach (var category in whileServing)
        {
            logging.AddFilter(category, level => lifecycle.IsServing && level >= options.LogLevel);
        }

        foreach (var category in options.LogLevel > LogLevel.Debug ? untilStopping : [])
        {
            logging.AddFilter(category, level =>
                level >= options.LogLevel && (!lifecycle.IsStopping || level == LogLevel.Critical)
            );
        }

        if (!options.HasSilo && options.LogLevel is LogLevel.Information or LogLevel.Warning)
        {
            builder
                .Services.AddOptions<LoggerFilterOptions>()
                .Configure<TimeProvider>(
                    (filters, clock) => HideFirstConnectionAttempts(filters, lifecycle, options.LogLevel, clock)
                );
        }

        if (options is { HasSilo: true, Empty: false, LogLevel: LogLevel.Information or LogLevel.Warning })
        {
            builder
                .Services.AddOptions<LoggerFilterOptions>()
                .Configure<TimeProvider>(
                    (filters, clock) => HideSlownessOfDemoStart(filters, lifecycle, options.LogLevel, clock)
                );
        }

        logging.AddSimpleConsole(console =>
        {
            console.SingleLine = true;
            console.UseUtcTimestamp = true;
            console.TimestampFormat = "yyyy-MM-ddTHH:mm:ss.fffZ ";
            console.ColorBehavior = LoggerColorBehavior.Disabled;
        });

        // Standard output is reserved for messages to people and scripts.
        builder.Services.Configure<ConsoleLoggerOptions>(console =>
            console.LogToStandardErrorThreshold = LogLevel.Trace
        );
        builder.Services.AddSingleton<ILoggerFactory>(services => new LimitedLoggerFactory(
            new LoggerFactory(
                services.GetServices<ILoggerProvider>(),
                services.GetRequiredService<IOptionsMonitor<LoggerFilterOptions>>(),
                services.GetRequiredService<IOptions<LoggerFactoryOptions>>()
            ),
            services.GetRequiredService<TimeProvider>()
        ));
    }

    /// <summary>
    /// A gateway is up before its silos, and Orleans logs a stack trace for each attempt to reach them.
    /// </summary>
    private static void HideFirstConnectionAttempts(
        LoggerFilterOptions filters,
        ServerLifecycleState lifecycle,
        LogLevel lowest,
        TimeProvider clock
    )
    {
        var began = clock.GetTimestamp();
        filters.AddFilter("Orleans.Runtime.Messaging.ConnectionManager", level =>
        {
            var expectsSilos = lifecycle.IsServing || clock.GetElapsedTime(began) > usualStartOfSilos;
            return expectsSilos && !lifecycle.IsStopping && level >= lowest;
        });
    }

    /// <summary>A demo often starts beside a build or the tests, where a slow start needs nobody's attention.</summary>
    private static void HideSlownessOfDemoStart(
        LoggerFilterOptions filters,
        ServerLifecycleState lifecycle,
        LogLevel lowest,
        TimeProvider clock
    )
    {
        foreach (var category in aboutSlowness)
        {
            filters.AddFilter(category, level =>
            {
                var isQuiet = lifecycle.StartedAt is not { } at || clock.GetElapsedTime(at) < quietAfterDemoStart;
                if (isQuiet && level == LogLevel.Warning)
                {
                    return false;
                }

                // Only one filter applies to a category, so this one repeats the rule that it replaces.
                var isAudible = whileServing.Contains(category) ? lifecycle.IsServing : !lifecycle.IsStopping;
                return isAudible && level >= lowest;
            });
        }
    }
}

/// <summary>How far the server is between its start and its stop.</summary>
internal sealed class ServerLifecycleState
{
    private volatile bool _hasStarted;
    private volatile bool _isStopping;
    private long _startedAt;

    /// <summary>The clock's timestamp at the end of the start; null until then.</summary>
    public long? StartedAt => _hasStarted ? _startedAt : null;

    public bool IsServing => _hasStarted && !_isStopping;

    public bool IsStopping => _isStopping;

    public void MarkStarted(long timestamp)
    {
        _startedAt = timestamp;
        _hasStarted = true;
    }

    public void MarkStopping() => _isStopping = true;
}
