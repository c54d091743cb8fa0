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
    public void speaks_http_where_the_environment_names_an_endpoint_and_no_protocol(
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
    public void does_not_wait_long_for_one_that_never_answers()
    {
        OtlpExporterOptions exporter = new();

        NetworkTelemetry.ConfigureExporter(exporter, new() { CollectorUrl = new("http://collector:4318") }, "v1/traces");

        Assert.InRange(exporter.TimeoutMilliseconds, 1, 3_000);
    }
}
