using System.Diagnostics.Metrics;
using System.Text.Json;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Telemetry;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Api.Health;

/// <summary>Caches the installation's troubles for the overall health check and the metrics. Thread-safe.</summary>
internal sealed class TroubleWatch(IGrainFactory grains, ProxyFaults proxyFaults, TimeProvider clock)
    : ISingleton,
        IDisposable
{
    /// <summary>The health check needs no key, and each reading asks the database and all silos.</summary>
    private static readonly TimeSpan cacheDuration = TimeSpan.FromMinutes(1);

    private readonly Meter _meter = new(NetworkTelemetry.Meter);
    private readonly Lock _gate = new();
    private Task<ImmutableArray<TroubleKind>>? _reading;
    private DateTimeOffset _readAt;
    private bool _isPollRecorded;
    private volatile Measurement<int>[] _measurements = [];

    public Task<ImmutableArray<TroubleKind>> GetCachedTroubles()
    {
        lock (_gate)
        {
            var now = clock.GetUtcNow();
            if (_reading is null || (now - _readAt).Duration() >= cacheDuration)
            {
                _reading = FetchTroublesFromSilo();
                _readAt = now;
            }

            return _reading;
        }
    }

    /// <summary>Records once in this process that something watches the server. The next poll retries.</summary>
    public async Task RecordPoll()
    {
        if (Interlocked.Exchange(ref _isPollRecorded, true))
        {
            return;
        }

        try
        {
            await grains.Maintenance.RecordHealthPoll(CancellationToken.None);
        }
        catch (Exception failure)
            when (ExceptionMiddleware.ProblemFor(failure).Status == StatusCodes.Status503ServiceUnavailable)
        {
            Volatile.Write(ref _isPollRecorded, false);
        }
    }

    /// <summary>Publishes the gauge, once grains can be called.</summary>
    public void PublishTroubleGauge(CancellationToken stopping)
    {
        var gauge = _meter.CreateObservableGauge<int>(
            "network.trouble",
            () => stopping.IsCancellationRequested ? _measurements : RefreshAndGetLastMeasurements(),
            "{flag}",
            "1 for each kind of trouble that the operator's page shows."
        );

        // The first export needs a reading too.
        if (gauge.Enabled)
        {
            GetCachedTroubles().Ignore();
        }
    }

    public void Dispose() => _meter.Dispose();

    /// <summary>A gauge cannot wait, so a new reading shows in the next export.</summary>
    private Measurement<int>[] RefreshAndGetLastMeasurements()
    {
        GetCachedTroubles().Ignore();
        return _measurements;
    }

    private async Task<ImmutableArray<TroubleKind>> FetchTroublesFromSilo()
    {
        ImmutableArray<TroubleKind> troubles;
        try
        {
            troubles = proxyFaults.WithProxyTroubleIfAny(
                await grains.StatusQueries.ListTroubles(CancellationToken.None)
            );
        }
        catch (Exception failure)
            when (ExceptionMiddleware.ProblemFor(failure).Status == StatusCodes.Status503ServiceUnavailable)
        {
            troubles = [TroubleKind.DatabaseUnavailable, TroubleKind.SiloLost];
        }

        _measurements = [.. Enum.GetValues<TroubleKind>().Select(it => ToMeasurement(it, troubles.Contains(it)))];
        return troubles;
    }

    private static Measurement<int> ToMeasurement(TroubleKind kind, bool isSet)
    {
        KeyValuePair<string, object?> label = new("kind", JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString()));
        return new(isSet ? 1 : 0, label);
    }
}
