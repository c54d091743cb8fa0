namespace NetworkBackend.Journals;

/// <summary>
/// Sweeps the transactional outbox for messages that a crashed process left undelivered. A single grain, keyed
/// <c>c:courier</c>.
/// </summary>
[Alias("courier"), GrainKey('c', "courier")]
public interface ICourierGrain : IGrainWithStringKey
{
    /// <summary>
    /// Delivers all undelivered messages, now and every minute from then on, also after a restart. Returns when the
    /// first round is done, or after five seconds, while the round continues in the background.
    /// </summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);
}
