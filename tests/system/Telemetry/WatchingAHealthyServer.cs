using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Telemetry;

[Trait("Size", "long")]
public class WatchingAHealthyServer
{
    private static readonly string[] gauges =
    [
        "network.untold.age",
        "network.unanchored.age",
        "network.webhooks.behind",
        "network.backup.age",
        "network.backup.missing",
        "network.disk.full",
        "network.clock.doubted",
        "network.backup.shortfall",
    ];

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_healthy_server_has_every_gauge_below_its_alert_threshold_and_no_failed_statement(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind);
        await using (var storage = await OpenStorage.Open(database))
        {
            // As after a quiet day: all changes are old, anchored and queued, and there was a backup.
            await storage
                .Get<IEventStore>()
                .Write([Statement.Of($"UPDATE change SET at = {TestClock.Now.AddDays(-1)}")], TestClock.Now, default);
            await storage.Run("DELETE FROM webhook_fanout WHERE name = 'changes'");
            await storage.Run("INSERT INTO webhook_fanout (name, seq) SELECT 'changes', MAX(seq) FROM change");
            await storage.Get<Anchors>().AddAnchor(default);
            await BackupTimestamp.LastBackup.WriteTime(storage.Database, TestClock.Now.AddHours(-20));
        }

        await using var collector = await Collector.Start();
        Dictionary<string, string> often = new() { ["OTEL_METRIC_EXPORT_INTERVAL"] = "500" };
        await using var server = await Server.StartOn(database, often, "--otlp-endpoint", collector.Address);
        await Waiting.Until(() => gauges.All(it => collector.Gauge(it) is not null));
        Assert.Equal(0, await server.Stop());

        Assert.All(gauges, it => Assert.InRange(collector.Gauge(it)!.Value, 0, LimitOf(it)));
        Assert.InRange(collector.Gauge("network.disk.free")!.Value, 1, collector.Gauge("network.disk.size")!.Value);
        Assert.DoesNotContain(collector.Instruments, it => it.Name == "db.client.operation.failed");
        Assert.DoesNotContain(collector.Spans, it =>
            it is { Scope: "Npgsql" or "Microsoft.Orleans.Application", Parent: "" }
        );
        Assert.DoesNotMatch("SqliteException|PostgresException|StorageException", collector.Text);
    }

    private static double LimitOf(string gauge)
    {
        var alerts = File.ReadAllText(Path.Combine(Repository.Root, "deploy", "observability", "alerts.yaml"));
        var factors = Regex.Match(alerts, $@"{gauge.Replace('.', '_')}\w*\) > ([\d *]+)\n").Groups[1].Value.Split('*');
        return factors.Aggregate(1.0, (product, it) => product * double.Parse(it, CultureInfo.InvariantCulture));
    }
}
