using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Storage.Databases;
using OpenTelemetry.Exporter;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace NetworkBackend.Silo.Telemetry;

/// <summary>
/// Exports traces, metrics and logs with OpenTelemetry. They contain ids, routes and codes, never texts that people
/// wrote.
/// </summary>
public static class NetworkTelemetry
{
    /// <summary>The name of the meter with this server's metrics.</summary>
    public const string Meter = Diagnostics.Name;

    /// <summary>One span for each request, from ASP.NET Core. The gateway names it by its route.</summary>
    private const string Requests = "Microsoft.AspNetCore";

    /// <summary>One span for each grain call.</summary>
    internal const string Calls = "Microsoft.Orleans.Application";

    private const int GrpcPort = 4317;

    /// <summary>The time-out for a collector. A stopping process waits for it once more.</summary>
    internal static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>Enables the export if an endpoint is configured.</summary>
    public static void AddNetworkTelemetry(this IHostApplicationBuilder builder, TelemetrySettings settings)
    {
        if (!settings.IsEnabled)
        {
            return;
        }

        builder.Logging.AddOpenTelemetry(logs =>
        {
            logs.SetResourceBuilder(AddServiceName(ResourceBuilder.CreateDefault()));
            logs.AddOtlpExporter(exporter => ConfigureExporter(exporter, settings, "v1/logs"));
        });
        builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(it => AddServiceName(it))
            .WithTracing(traces =>
                traces
                    .AddSource(Requests, Calls, Diagnostics.Name, "Npgsql", SqliteTracing.Name)
                    .AddProcessor(new ExceptionMessageFilter())
                    .AddProcessor(new PersonIdFilter())
                    .AddProcessor(new PollingTraceFilter())
                    .AddOtlpExporter(exporter => ConfigureExporter(exporter, settings, "v1/traces"))
            )
            .WithMetrics(metrics =>
                metrics
                    .AddMeter(
                        Diagnostics.Name,
                        "Microsoft.AspNetCore.Hosting",
                        "Microsoft.AspNetCore.Server.Kestrel",
                        "Microsoft.Orleans",
                        "Npgsql",
                        "System.Runtime"
                    )
                    .AddOtlpExporter(exporter => ConfigureExporter(exporter, settings, "v1/metrics"))
            );
        builder.Services.AddHostedService<FinalTelemetryExport>();
    }

    private static ResourceBuilder AddServiceName(ResourceBuilder resource) =>
        resource.AddService(
            "network-backend",
            serviceVersion: typeof(NetworkTelemetry).Assembly.GetName().Version?.ToString(3)
        );

    /// <summary>
    /// Configures an exporter. Without <see cref="TelemetrySettings.CollectorUrl"/>, OpenTelemetry's environment
    /// variables apply, with our defaults for what they leave open.
    /// </summary>
    internal static void ConfigureExporter(OtlpExporterOptions exporter, TelemetrySettings settings, string signal)
    {
        if (!IsSetInEnvironment("TIMEOUT", signal))
        {
            exporter.TimeoutMilliseconds = (int)Timeout.TotalMilliseconds;
        }

        if (settings.CollectorUrl is { } endpoint)
        {
            exporter.Protocol = settings.UsesGrpc ? OtlpExportProtocol.Grpc : OtlpExportProtocol.HttpProtobuf;
            exporter.Endpoint = settings.UsesGrpc ? endpoint : new($"{endpoint.ToString().TrimEnd('/')}/{signal}");
        }
        else if (!IsSetInEnvironment("PROTOCOL", signal))
        {
            // The library defaults to gRPC, which does not work on a collector's HTTP port. Port 4317 is the usual one
            // for gRPC.
            exporter.Protocol =
                settings.UsesGrpc || exporter.Endpoint.Port == GrpcPort
                    ? OtlpExportProtocol.Grpc
                    : OtlpExportProtocol.HttpProtobuf;
        }
    }

    /// <summary>True if an environment variable sets this for all signals or for this one.</summary>
    private static bool IsSetInEnvironment(string setting, string signal) =>
        new[]
        {
            $"OTEL_EXPORTER_OTLP_{setting}",
            $"OTEL_EXPORTER_OTLP_{signal.Split('/')[1].ToUpperInvariant()}_{setting}",
        }.Any(it => !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(it)));
}
