namespace NetworkBackend.Webhooks;

/// <summary>Keeps webhook deliveries running. A single grain, kept active by a reminder.</summary>
[Alias("dispatcher"), GrainKey('c', "dispatcher")]
public interface IDispatcherGrain : IGrainWithStringKey
{
    /// <summary>Starts the regular rounds. Idempotent.</summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);
}
