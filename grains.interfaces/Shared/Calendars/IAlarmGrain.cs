namespace NetworkBackend.Calendars;

/// <summary>Activates grains at their deadlines. A single grain, keyed <c>c:alarm</c>.</summary>
[Alias("alarm"), GrainKey('c', "alarm")]
public interface IAlarmGrain : IGrainWithStringKey
{
    /// <summary>
    /// Processes everything that is due, now and every minute from then on, also after a restart. Returns when the first round is done, or after five seconds,
    /// while the round continues in the background.
    /// </summary>
    [Alias("start")] Task Start(CancellationToken cancellation);
}

/// <summary>A grain with deadlines. They are part of its state; the scheduler only triggers the check.</summary>
[Alias("acts-when-due")]
public interface IActsWhenDue : IGrainWithStringKey
{
    /// <summary>Does what is due now, and prepares what is due before the next round. Idempotent; harmless when called too early.</summary>
    [Alias("act")] Task Act(CancellationToken cancellation);
}
