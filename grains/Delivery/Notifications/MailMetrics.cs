using System.Diagnostics.Metrics;

namespace NetworkBackend.Notifications;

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
            () => OldestMailAge.TotalSeconds,
            "s",
            "Age of the oldest e-mail that is still to be sent; 0 for none."
        );
    }

    public TimeSpan OldestMailAge { get; private set; }

    public async Task UpdateOldestMailAge(CancellationToken cancellation)
    {
        var oldest = await _queue.OldestQueuedAt(cancellation);
        OldestMailAge = (_clock.Now() - oldest) ?? TimeSpan.Zero;
    }

    /// <summary>Called when another silo may take over.</summary>
    public void Reset() => OldestMailAge = TimeSpan.Zero;

    public void Dispose() => _meter.Dispose();
}
