using Microsoft.Extensions.Logging;

namespace NetworkBackend.Shared.Journals;

/// <summary>Delivers the outbox message that was recorded with a version. It must be safe to repeat.</summary>
internal delegate Task OutboxDelivery(long version, string message);

/// <summary>
/// Delivers the outbox messages of a journal, oldest first and one at a time. Messages stay in the database until they
/// are delivered, so that a crash only delays them. One instance for each activation.
/// </summary>
internal sealed partial class OutboxDispatcher<TState, TEvent>(
    IJournal<TState, TEvent> journal,
    TimeProvider clock,
    ILogger log
)
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(2);
    private Task<bool> _delivery = Task.FromResult(true);

    /// <summary>Begins to deliver, and does not wait.</summary>
    public void StartDispatch(OutboxDelivery deliver) => JoinOrStartDelivery(deliver).Ignore();

    /// <summary>
    /// Delivers, and waits up to two seconds. <see cref="OutboxSweeperGrain"/> delivers what is left. Never throws.
    /// </summary>
    public async Task DispatchAndWaitBriefly(OutboxDelivery deliver, CancellationToken cancellation)
    {
        try
        {
            await JoinOrStartDelivery(deliver).WaitAsync(timeout, clock, cancellation);
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException)
        {
            // The events are recorded, and the delivery continues.
        }
    }

    /// <summary>
    /// Delivers all messages in the database, whichever activation recorded them. Returns true if none is left.
    /// </summary>
    public async Task<bool> DispatchAll(OutboxDelivery deliver, CancellationToken cancellation)
    {
        await journal.ReadNewEvents(cancellation);
        return await JoinOrStartDelivery(deliver).WaitAsync(cancellation);
    }

    /// <summary>Never throws: undelivered messages are tried again later.</summary>
    private Task<bool> JoinOrStartDelivery(OutboxDelivery deliver)
    {
        if (_delivery.IsCompleted)
        {
            _delivery = DeliverAll(deliver);
        }

        return _delivery;
    }

    private async Task<bool> DeliverAll(OutboxDelivery deliver)
    {
        try
        {
            while (!journal.UndeliveredMessages.IsEmpty)
            {
                var (version, message) = journal.UndeliveredMessages.First();
                FailurePoint.TriggerIfSelected("before-tell");
                await deliver(version, message);
                FailurePoint.TriggerIfSelected("after-tell");
                await journal.MarkDelivered(version, CancellationToken.None);
            }

            return true;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            DeliveryFailed(e, journal.Stream);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A change of {Stream} was not passed on; it is tried again")]
    private partial void DeliveryFailed(Exception error, string stream);
}
