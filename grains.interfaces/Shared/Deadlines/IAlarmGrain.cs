namespace NetworkBackend.Deadlines;

/// <summary>Activates grains at their deadlines. A single grain, keyed <c>c:alarm</c>.</summary>
[Alias("alarm"), GrainKey('c', "alarm")]
public interface IAlarmGrain : IGrainWithStringKey
{
    /// <summary>
    /// Processes everything that is due, now and every minute from then on, also after a restart. Returns when the
    /// first round is done, or after five seconds, while the round continues in the background.
    /// </summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);
}
