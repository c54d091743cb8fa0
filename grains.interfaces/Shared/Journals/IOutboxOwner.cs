namespace NetworkBackend.Journals;

/// <summary>A grain with a transactional outbox.</summary>
[Alias("tells")]
public interface IOutboxOwner : IGrainWithStringKey
{
    /// <summary>
    /// Delivers the outbox messages that the database still has as undelivered; true if none are left. Safe to repeat.
    /// </summary>
    [Alias("dispatch-outbox")]
    Task<bool> DispatchOutbox(CancellationToken cancellation);
}
