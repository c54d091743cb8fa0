namespace NetworkBackend.Sources;

/// <summary>Schedules the polls of all sources. A single grain, kept active by a reminder.</summary>
[Alias("poller"), GrainKey('c', "poller")]
public interface IPollerGrain : IGrainWithStringKey
{
    /// <summary>Starts the regular rounds. Idempotent.</summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);
}
