using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Telemetry;

/// <summary>Numbers of what was recorded and waits for something.</summary>
public class TellingWhatWaits
{
    private const double Hour = 3600;

    [Theory, OnDatabases]
    public async Task gauges_report_the_outbox_size_and_the_age_of_undelivered_and_unanchored_events(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        for (var i = 0; i < 7; i++)
        {
            await storage.Append(
                Request($"update/u:{i}", 0, "a") with
                {
                    OutboxJson = "{}",
                    At = TestClock.Now.AddSeconds(-Hour),
                }
            );
        }

        var told = await Told(storage);

        Assert.Equal(7, told["network.untold.appends"]);
        Assert.InRange(told["network.untold.age"], Hour, Hour + 60);
        Assert.InRange(told["network.unanchored.age"], Hour, Hour + 60);
    }

    [Theory, OnDatabases]
    public async Task backlog_gauges_are_zero_when_everything_is_delivered_and_anchored(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(
            Request("update/u:1", 0, "a") with
            {
                OutboxJson = "{}",
                At = TestClock.Now.AddSeconds(-Hour),
            }
        );
        await storage.Get<Anchors>().AddAnchor(CancellationToken.None);
        await storage.Run("DELETE FROM untold");

        var told = await Told(storage);

        Assert.All(told.Values, it => Assert.Equal(0, it));
    }

    /// <summary>What is told first, by name.</summary>
    private static async Task<IReadOnlyDictionary<string, double>> Told(OpenStorage storage)
    {
        using Diagnostics diagnostics = new();
        ConcurrentDictionary<string, double> told = [];
        using MeterListener listener = new();
        listener.InstrumentPublished = (published, self) =>
        {
            if (diagnostics.OwnsInstrument(published))
            {
                self.EnableMeasurementEvents(published);
            }
        };
        listener.SetMeasurementEventCallback<long>((it, value, _, _) => told[it.Name] = value);
        listener.SetMeasurementEventCallback<double>((it, value, _, _) => told[it.Name] = value);
        listener.Start();
        using BacklogMetrics service = new(
            storage.Get<StorageStart>(),
            storage.Database,
            storage.Get<Anchors>(),
            diagnostics,
            storage.Get<MaintenanceMetrics>(),
            TestClock.Provider
        );
        await service.StartAsync(CancellationToken.None);
        using CancellationTokenSource timeout = new(TimeSpan.FromSeconds(30));
        while (told.Count < 3)
        {
            await Task.Delay(20, timeout.Token);
        }

        await service.StopAsync(CancellationToken.None);
        return told;
    }
}
