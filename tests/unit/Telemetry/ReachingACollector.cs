using NetworkBackend.Silo.Telemetry;
using OpenTelemetry.Exporter;

namespace NetworkBackend.Tests.Telemetry;

public class ReachingACollector
{
    [Theory]
    [InlineData("http://collector:4318", false, OtlpExportProtocol.HttpProtobuf)]
    [InlineData("http://collector:4317", false, OtlpExportProtocol.Grpc)]
    [InlineData("http://collector:4318", true, OtlpExportProtocol.Grpc)]
    [InlineData("https://collector.example/otlp", false, OtlpExportProtocol.HttpProtobuf)]
    public void the_exporter_uses_http_unless_grpc_or_port_4317_is_configured(
        string endpoint,
        bool grpc,
        OtlpExportProtocol protocol
    )
    {
        OtlpExporterOptions exporter = new() { Endpoint = new(endpoint) };

        NetworkTelemetry.ConfigureExporter(exporter, new() { UsesGrpc = grpc }, "v1/traces");

        Assert.Equal(protocol, exporter.Protocol);
        Assert.Equal(new Uri(endpoint), exporter.Endpoint);
    }

    [Fact]
    public void the_export_timeout_is_at_most_three_seconds()
    {
        OtlpExporterOptions exporter = new();

        NetworkTelemetry.ConfigureExporter(
            exporter,
            new() { CollectorUrl = new("http://collector:4318") },
            "v1/traces"
        );

        Assert.InRange(exporter.TimeoutMilliseconds, 1, 3_000);
    }
}
