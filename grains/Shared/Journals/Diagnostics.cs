using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace NetworkBackend.Shared.Journals;

/// <summary>Traces and metrics of the core, with ids and codes only. Free while nobody listens.</summary>
internal sealed class Diagnostics : IDisposable
{
    /// <summary>Name of the activity source and of the meter.</summary>
    public const string Name = "NetworkBackend";

    private static readonly double[] milliseconds = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10];

    private readonly ActivitySource _source = new(Name);
    private readonly Meter _meter = new(Name);
    private readonly Counter<long> _decisions;
    private readonly Histogram<double> _appends;
    private readonly Gauge<long> _feedVersions;
    private readonly UpDownCounter<long> _standingCalls;
    private readonly Gauge<long> _undelivered;
    private readonly Gauge<double> _undeliveredAge;
    private readonly Gauge<double> _unanchoredAge;
    private readonly Gauge<double> _webhooksBehind;
    private readonly Counter<long> _calls;

    public Diagnostics()
    {
        _decisions = _meter.CreateCounter<long>(
            "network.decisions",
            "{decision}",
            "Commands by outcome: done, replayed, or refused with a code."
        );
        _appends = _meter.CreateHistogram(
            "network.append.duration",
            "s",
            "Time until an append is durable or has failed.",
            null,
            new InstrumentAdvice<double> { HistogramBucketBoundaries = milliseconds }
        );
        _feedVersions = _meter.CreateGauge<long>("network.feed.version", "{version}", "The version of a feed.");
        _standingCalls = _meter.CreateUpDownCounter<long>(
            "network.feed.standing_calls",
            "{call}",
            "Long polls for changes of feeds."
        );
        _undelivered = _meter.CreateGauge<long>(
            "network.untold.appends",
            "{append}",
            "Appends with undelivered outbox messages."
        );
        _undeliveredAge = _meter.CreateGauge<double>(
            "network.untold.age",
            "s",
            "Age of the oldest append with undelivered messages; 0 for none."
        );
        _unanchoredAge = _meter.CreateGauge<double>(
            "network.unanchored.age",
            "s",
            "Age of the oldest event without an anchor; 0 for none."
        );
        _webhooksBehind = _meter.CreateGauge<double>(
            "network.webhooks.behind",
            "s",
            "Age of the oldest change that is not queued for webhooks; 0 for none."
        );
        _calls = _meter.CreateCounter<long>("network.calls", "{call}", "Calls to external servers, by outcome.");
    }

    /// <summary>True if the instrument belongs to this instance and not to another one with the same name.</summary>
    public bool OwnsInstrument(Instrument instrument) => instrument.Meter == _meter;

    /// <summary>True when somebody reads the backlog metrics. They need database queries.</summary>
    public bool HasBacklogListener =>
        _undelivered.Enabled || _undeliveredAge.Enabled || _unanchoredAge.Enabled || _webhooksBehind.Enabled;

    /// <summary>Counts a completed command.</summary>
    public void CountDecision<T>(string concept, Outcome<T> outcome)
    {
        if (_decisions.Enabled)
        {
            var result = outcome switch
            {
                { Succeeded: false } => "refused",
                { Replayed: true } => "replayed",
                _ => "done",
            };
            _decisions.Add(
                1,
                new KeyValuePair<string, object?>("concept", concept),
                new KeyValuePair<string, object?>("outcome", result),
                new KeyValuePair<string, object?>("code", outcome.Refusal?.Code)
            );
        }
    }

    /// <summary>Starts an append: a span in the caller's trace, and its duration.</summary>
    public AppendMeasurement BeginAppend(AppendRequest request)
    {
        var span = _source.StartActivity("append", ActivityKind.Producer);
        span?.SetTag("network.stream", request.Stream).SetTag("network.events", request.Events.Length);
        return new(_appends, span, Stopwatch.GetTimestamp());
    }

    /// <summary>
    /// Starts a commit's span, with links to the writes that share it. It belongs to the trace of the first sampled
    /// write. Without one it begins a trace, because a request can still join it.
    /// </summary>
    public Activity? BeginCommit(IEnumerable<ActivityContext> writes)
    {
        if (!_source.HasListeners())
        {
            return null;
        }

        ActivityLink[] links = [.. writes.Select(it => new ActivityLink(it))];
        var firstSampled = links.FirstOrDefault(it => it.Context.TraceFlags.HasFlag(ActivityTraceFlags.Recorded));
        return _source.StartActivity("commit", ActivityKind.Internal, firstSampled.Context, tags: null, links);
    }

    /// <summary>Reports the version of a feed.</summary>
    public void ReportFeedVersion(string feed, long version) =>
        _feedVersions.Record(version, new KeyValuePair<string, object?>("feed", feed));

    /// <summary>Counts long polls that wait for a feed: 1 when one starts, -1 when it ends.</summary>
    public void AdjustWaitingLongPollCount(int by) => _standingCalls.Add(by);

    /// <summary>Reports the number of undelivered outbox messages and the age of the oldest.</summary>
    public void ReportOutboxBacklog(long appends, TimeSpan oldest)
    {
        _undelivered.Record(appends);
        _undeliveredAge.Record(oldest.TotalSeconds);
    }

    /// <summary>Reports the age of the oldest event without an anchor.</summary>
    public void ReportOldestUnanchoredEvent(TimeSpan oldest) => _unanchoredAge.Record(oldest.TotalSeconds);

    /// <summary>Reports the age of the oldest change that is not queued for webhooks.</summary>
    public void ReportWebhookBacklog(TimeSpan oldest) => _webhooksBehind.Record(oldest.TotalSeconds);

    /// <summary>Counts a call to a server that users have named.</summary>
    /// <param name="as">source, subscriber or webhook.</param>
    /// <param name="result">ok, or an error code.</param>
    public void CountOutboundCall(string @as, string result) =>
        _calls.Add(
            1,
            new KeyValuePair<string, object?>("as", @as),
            new KeyValuePair<string, object?>("result", result)
        );

    public void Dispose()
    {
        _source.Dispose();
        _meter.Dispose();
    }

    /// <summary>A running append.</summary>
    internal sealed class AppendMeasurement(Histogram<double> durations, Activity? span, long began) : IDisposable
    {
        private string _result = "failed";

        /// <summary>Records the result.</summary>
        public void Complete(AppendResult result)
        {
            if (span is not null && result is AppendResult.Appended appended)
            {
                span.SetTag("network.position", appended.Position);
            }

            _result = result switch
            {
                AppendResult.Appended => "appended",
                AppendResult.DuplicateCommand => "repeated",
                AppendResult.VersionConflict => "stale",
                _ => "broken",
            };
            span?.SetTag("network.result", _result);
        }

        public void Dispose()
        {
            durations.Record(
                Stopwatch.GetElapsedTime(began).TotalSeconds,
                new KeyValuePair<string, object?>("result", _result)
            );
            span?.Dispose();
        }
    }
}
