using System.Net;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Telemetry;

[Trait("Size", "long")]
public class FollowingARequest
{
    private const string Trace = "0af7651916cd43dd8448eb211c80319c";
    private const string Caller = "b7ad6b7169203331";

    [Theory, OnDatabases]
    public async Task a_request_is_one_trace_from_http_through_the_grain_call_to_the_sql(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var collector = await Collector.Start();
        Dictionary<string, string> onlyCallersTraces = new() { ["OTEL_TRACES_SAMPLER"] = "parentbased_always_off" };
        await using var server = await Server.StartOn(
            database,
            onlyCallersTraces,
            "--otlp-endpoint",
            collector.Address
        );
        server.Operator.DefaultRequestHeaders.TryAddWithoutValidation("traceparent", $"00-{Trace}-{Caller}-01");
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        Assert.Equal(0, await server.Stop());

        var spans = collector.Spans;
        var request = Assert.Single(spans, it => it is { Scope: "Microsoft.AspNetCore", Trace: Trace });
        Assert.Equal(("PUT /v1/centres/{id}", Caller), (request.Name, request.Parent));
        var append = Assert.Single(spans, it => it is { Scope: "NetworkBackend", Name: "append", Trace: Trace });
        var above = Above(append, spans).ToList();
        Assert.Contains(above, it => it.Scope == "Microsoft.Orleans.Application");
        Assert.Equal(request, above[^1]);
        var commit = Assert.Single(spans, it => it.Name == "commit" && it.Links.Contains(append.Id));
        Assert.Equal(kind == DatabaseKind.Postgres, spans.Any(it => it.Scope == "Npgsql" && it.Parent == commit.Id));
        Assert.Equal(Trace, commit.Trace);
        var statements = spans.Where(it => it is { Scope: "Npgsql" or "NetworkBackend.Sqlite", Trace: Trace }).ToList();
        Assert.Contains(statements, write => write.Parent == commit.Id);
        Assert.Contains(statements, read => read.Parent != commit.Id);
        Assert.Contains("INSERT INTO journal", collector.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--otlp-endpoint")]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT")]
    public async Task traces_metrics_and_logs_go_to_the_same_otlp_collector(string name)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var collector = await Collector.Start();
        await using (
            var server = name.StartsWith("--", StringComparison.Ordinal)
                ? await Server.StartOn(database, "--log-level", "debug", name, collector.Address)
                : await Server.StartOn(
                    database,
                    new Dictionary<string, string>
                    {
                        [name] = collector.Address,
                        ["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf",
                    },
                    "--log-level",
                    "debug"
                )
        )
        {
            await Story.PutCentre(server.Operator, "kbt");
            await server.Operator.GetAsync("/v1/updates/upd-nobody");
            await server.Stop();
        }

        Assert.All(["traces", "metrics", "logs"], it => Assert.NotEqual(0, collector.Count(it)));
        Assert.All(
            ["network.decisions", "network.append.duration", "http.server.request.duration", "network-backend"],
            it => Assert.Contains(it, collector.Text, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task the_server_stops_cleanly_when_the_collector_is_unreachable()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(
            database,
            "--otlp-endpoint",
            "http://127.0.0.1:9",
            "--drain-seconds",
            "300"
        );
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);

        Assert.Equal(0, await server.Stop());
        server.AssertNoComplaints();
    }

    private static IEnumerable<Span> Above(Span span, IReadOnlyList<Span> spans) =>
        spans.SingleOrDefault(it => it.Id == span.Parent) is { } parent ? [parent, .. Above(parent, spans)] : [];
}
