using System.Collections.Immutable;
using System.Net;
using System.Net.Http.Json;
using NetworkBackend.Tests.Start;
using NetworkBackend.Tests.Telemetry;
using Collector = NetworkBackend.Tests.Telemetry.Collector;

namespace NetworkBackend.Tests.Deploy;

/// <summary>Alerts and dashboards against what the program tells while it runs.</summary>
[Trait("Size", "long")]
public class WatchingOver
{
    /// <summary>
    /// What the collector tells itself, and what these processes do not: they speak no TLS.
    /// </summary>
    private static readonly ImmutableDictionary<string, string[]> others = new Dictionary<string, string[]>
    {
        ["httpcheck_status"] = ["http_url", "http_status_class"],
        ["network_certificate_remaining_seconds"] = [],
    }.ToImmutableDictionary();

    /// <summary>How the names begin of what needs no panel, and why not. Of our own numbers there is none.</summary>
    private static readonly ImmutableDictionary<string, string> inside = new Dictionary<string, string>
    {
        ["kestrel.connection."] =
            "how long connections last depends on who is in front; how many there are has a panel",
        ["dotnet."] =
            "what ails a process shows in its processor, memory, pauses, threads and exceptions, which have panels; the rest is for who looks into it",
        ["db.client.connection.npgsql."] = "a connection that takes long to make shows in how long statements take",
        ["db.client.operation.npgsql.prepared_ratio"] = "it follows from the code and not from what happens",
        ["db.client.operation.failed"] =
            "it is there only once a statement has failed, which shows in refusals and in requests that failed",
        ["orleans-"] =
            "whether the engine does well shows in the panels on calls, activations, messages, reminders and the ring; the rest says how it does it",
    }.ToImmutableDictionary();

    /// <summary>What the collector adds to each number of who tells it; le is a histogram's.</summary>
    private static readonly string[] everywhere = ["host_name", "network_role", "service_instance_id", "le"];

    private static readonly Lazy<Task<IReadOnlyList<Instrument>>> told = new(Told);

    [PostgresFact]
    public async Task alerts_and_dashboards_use_only_metrics_and_labels_emitted_by_the_server()
    {
        var series = Named(await told.Value);
        var asked = Asked(series).SelectMany(it => it.Series.Select(one => (it.Where, one.Name, one.Labels))).ToList();

        Assert.True(asked.Count > 40);
        Assert.All(asked, it => Assert.True(series.ContainsKey(it.Name), $"{it.Where}: nobody tells {it.Name}."));
        Assert.All(asked, it =>
            Assert.All(it.Labels, label => Assert.Contains(label, series[it.Name].Concat(everywhere)))
        );
    }

    [PostgresFact]
    public async Task alert_tests_use_only_series_emitted_by_the_server()
    {
        var sent = Named(await told.Value);
        var inputs = new DeploymentFile("observability/alerts.test.yaml")
            .Document()
            .Every("series")
            .Select(it => new Expression("a case", it.ToString()))
            .ToList();

        Assert.NotEmpty(inputs);
        Assert.All(inputs, it => Assert.True(IsTold(it, sent), it.Text));
    }

    [PostgresFact]
    public async Task every_emitted_metric_has_a_dashboard_panel_or_an_exemption()
    {
        var shown = Expression.Panels().SelectMany(it => it.Series).Select(it => it.Name).ToHashSet();
        var hidden = (await told.Value)
            .Where(it => !PrometheusName.Of(it).Any(shown.Contains))
            .Select(it => it.Name)
            .Distinct()
            .ToList();

        var missing = hidden
            .Where(it => !inside.Keys.Any(start => it.StartsWith(start, StringComparison.Ordinal)))
            .ToList();

        Assert.True(
            missing.Count == 0,
            $"No panel shows {string.Join(", ", missing)}: make one in deploy/observability/dashboard.json, or say here why not."
        );
    }

    [PostgresFact]
    public async Task alerts_and_dashboards_group_only_by_labels_emitted_by_the_server()
    {
        var series = Named(await told.Value);

        Assert.All(Asked(series), expression =>
            Assert.All(expression.Groups, label =>
                Assert.Contains(label, expression.Series.SelectMany(one => series[one.Name]).Concat(everywhere))
            )
        );
    }

    [Fact]
    public void every_alert_links_to_an_existing_runbook_heading()
    {
        var alerts = new DeploymentFile("observability/alerts.yaml")
            .Document()
            .Every("alert")
            .Select(it => it.ToString())
            .ToList();
        var places = new DeploymentFile("observability/alerts.yaml")
            .Document()
            .Every("runbook")
            .Select(it => it.ToString())
            .ToList();
        var headings =
            from page in new[] { "docs/operate/runbook.md", "docs/operate/cluster.md" }
            from line in File.ReadLines(Path.Combine(Repository.Root, page))
            where line.StartsWith('#')
            let title = line.TrimStart('#').Trim().ToLowerInvariant()
            let letters = title.Where(it => char.IsAsciiLetterOrDigit(it) || it is ' ' or '-')
            select $"{page}#{string.Concat(letters).Replace(' ', '-')}";

        Assert.NotEmpty(alerts);
        Assert.Equal(alerts.Count, places.Count);
        Assert.All(places, it => Assert.Contains(it, headings));
    }

    /// <summary>
    /// What alerts and dashboards ask of this program. Releases of Orleans give the same number different names and
    /// labels: an expression has both, joined by <c>or</c>, and of these the one that is told here.
    /// </summary>
    private static IEnumerable<Expression> Asked(ImmutableDictionary<string, string[]> series) =>
        from expression in Expression.All()
        let isOfOrleans = expression.Series.Any(one => one.Name.StartsWith("orleans_", StringComparison.Ordinal))
        select isOfOrleans && expression.Alternatives.FirstOrDefault(one => IsTold(one, series)) is { } told
            ? told
            : expression;

    private static bool IsTold(Expression expression, ImmutableDictionary<string, string[]> series) =>
        expression.Series.All(selector =>
            series.TryGetValue(selector.Name, out var labels)
            && selector.Labels.Concat(expression.Groups).All(labels.Concat(everywhere).Contains)
        );

    /// <summary>The series there are, each with its labels.</summary>
    private static ImmutableDictionary<string, string[]> Named(IEnumerable<Instrument> told) =>
        others.SetItems(
            from instrument in told
            from name in PrometheusName.Of(instrument)
            group instrument.Attributes by name into same
            select KeyValuePair.Create(
                same.Key,
                same.SelectMany(it => it).Distinct().Select(PrometheusName.OfLabel).ToArray()
            )
        );

    /// <summary>What a process with all of it tells, and a gateway beside it, over a request of each sort.</summary>
    private static async Task<IReadOnlyList<Instrument>> Told()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await Databases.Administer(
            database.Options.PostgresConnectionString!,
            "INSERT INTO installation (name, value) VALUES ('backup', '2026-03-01T12:00:00.0000000+00:00')"
        );
        await using var collector = await Collector.Start();
        var (silos, gateways) = (Ports.Take(), Ports.Take());
        await using var server = await Server.StartOn(
            database,
            [
                "--otlp-endpoint",
                collector.Address,
                "--advertise",
                "127.0.0.1",
                "--silo-port",
                $"{silos}",
                "--gateway-port",
                $"{gateways}",
            ]
        );
        await using var gateway = Server.Begin([
            "--role",
            "api",
            "--port",
            "0",
            "--silos",
            $"127.0.0.1:{gateways}",
            "--otlp-endpoint",
            collector.Address,
        ]);
        await Publish(server);
        await gateway.WaitUntilStarted();
        await Ready(gateway);
        Assert.Equal(HttpStatusCode.OK, (await gateway.Client.GetAsync("/v1/feeds/joint")).StatusCode);
        Assert.Equal(0, await gateway.Stop());
        Assert.Equal(0, await server.Stop());
        return collector.Instruments;
    }

    private static async Task Publish(Server server)
    {
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        Assert.Equal(HttpStatusCode.PreconditionFailed, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        var draft = await server.Operator.PostAsJsonAsync("/v1/updates", ExampleItems.Update("kbt", body: "Noe nytt."));
        using HttpRequestMessage publish = new(HttpMethod.Post, $"{draft.Headers.Location}/publish");
        publish.Headers.TryAddWithoutValidation("If-Match", draft.Headers.ETag!.ToString());
        Assert.Equal(HttpStatusCode.OK, (await server.Operator.SendAsync(publish)).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/v1/feeds/joint")).StatusCode);
        var webhook = await server.Operator.PostAsJsonAsync("/v1/webhooks", new { url = "http://127.0.0.1:9999/" });
        Assert.Equal(
            HttpStatusCode.OK,
            (await server.Operator.PostAsync($"{webhook.Headers.Location}/test", null)).StatusCode
        );
    }

    private static async Task Ready(Server gateway)
    {
        while (!(await gateway.Client.GetAsync("/health/ready")).IsSuccessStatusCode)
        {
            await Task.Delay(50);
        }
    }
}
