namespace NetworkBackend.Silo.Telemetry;

/// <summary>Where telemetry is exported to.</summary>
public sealed record TelemetrySettings
{
    /// <summary>The collector's base URL; null to use the environment variable OTEL_EXPORTER_OTLP_ENDPOINT, if it is set.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>True for gRPC, false for HTTP with protobuf.</summary>
    public bool Grpc { get; init; }

    /// <summary>True if an endpoint is configured.</summary>
    public bool IsOn =>
        Endpoint is not null || Environment.GetEnvironmentVariable("OTEL_EXPORTER_OTLP_ENDPOINT") is { Length: > 0 };
}
