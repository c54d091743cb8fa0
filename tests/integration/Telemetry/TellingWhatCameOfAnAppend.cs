using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace NetworkBackend.Tests.Telemetry;

public class TellingWhatCameOfAnAppend
{
    private const string Stream = "centre/c:kbt";

    [Fact]
    public void each_append_result_is_reported_with_its_own_outcome_label()
    {
        AppendResult?[] results =
        [
            new AppendResult.Appended(1),
            new AppendResult.DuplicateCommand(new("c", Stream, "", 1, 1)),
            new AppendResult.VersionConflict(),
            new AppendResult.ConstraintViolated("one"),
            null,
        ];

        Assert.Equal(["appended", "repeated", "stale", "broken", "failed"], Told(results));
    }

    /// <summary>What is told with the duration of each; nothing comes of one that fails.</summary>
    private static ConcurrentQueue<string> Told(IEnumerable<AppendResult?> results)
    {
        using Diagnostics diagnostics = new();
        ConcurrentQueue<string> told = [];
        using MeterListener listener = new();
        listener.InstrumentPublished = (published, self) =>
        {
            if (diagnostics.OwnsInstrument(published))
            {
                self.EnableMeasurementEvents(published);
            }
        };
        listener.SetMeasurementEventCallback<double>(
            (_, _, tags, _) => told.Enqueue((string)tags.ToArray().Single(it => it.Key == "result").Value!)
        );
        listener.Start();
        foreach (var result in results)
        {
            using var append = diagnostics.BeginAppend(OpenStorage.Request(Stream, 0, "a"));
            if (result is not null)
            {
                append.Complete(result);
            }
        }

        return told;
    }
}
