using System.Diagnostics.Metrics;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Attention;

/// <summary>Measures how long e-mail waits, on the silo that sends it.</summary>
internal sealed class MailMetrics : IDisposable, ISingleton
{
    private readonly Meter _meter = new(Diagnostics.Name);
    private readonly MailQueue _queue;
    private readonly TimeProvider _clock;

    public MailMetrics(MailQueue queue, TimeProvider clock)
    {
        _queue = queue;
        _clock = clock;
        _meter.CreateObservableGauge(
            "network.mail.age",
            () => Age.TotalSeconds,
            "s",
            "Age of the oldest e-mail that is still to be sent; 0 for none."
        );
    }

    public TimeSpan Age { get; private set; }

    public async Task Measure(CancellationToken cancellation)
    {
        var oldest = await _queue.Oldest(cancellation);
        Age = (_clock.Now() - oldest) ?? TimeSpan.Zero;
    }

    /// <summary>Called when another silo may take over.</summary>
    public void Reset() => Age = TimeSpan.Zero;

    public void Dispose() => _meter.Dispose();
}
