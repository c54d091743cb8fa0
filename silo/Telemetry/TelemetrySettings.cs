namespace NetworkBackend.Silo.Telemetry;

/// <summary>Where telemetry is exported to.</summary>
public sealed record TelemetrySettings
{
    /// <summary>
    /// The collector's base URL; null to use the environment variable OTEL_EXPORTER_OTLP_ENDPOINT, if it is set.
    /// </summary>
    public Uri? CollectorUrl { get; init; }

    /// <summary>True for gRPC, false for HTTP with protobuf.</summary>
    public bool UsesGrpc { get; init; }

    /// <summary>True if an endpoint is configured.</summary>
    public bool IsEnabled =>
        CollectorUrl is not null
        || Environment.GetEnvironmentVariable("OTEL_EXPORTER_OTLP_ENDPOINT") is { Length: > 0 };
}
