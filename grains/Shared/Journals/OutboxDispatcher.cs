namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Delivers the outbox messages of a journal, oldest first and one at a time. Messages stay in the database until they
/// are delivered, so that a crash only delays them. One instance for each activation.
/// </summary>
internal sealed class OutboxDispatcher(TimeProvider clock)
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(2);
    private Task<bool> _delivery = Task.FromResult(true);

    /// <summary>Delivers, and waits up to two seconds. The outbox sweeper delivers what is left.</summary>
    /// <param name="journal">The journal with the messages.</param>
    /// <param name="deliver">Delivers the message of a version. It must be safe to repeat.</param>
    /// <param name="failed">Called with the error if a message could not be delivered now.</param>
    /// <param name="cancellation">Stops waiting. The delivery continues.</param>
    public async Task DispatchAndWaitBriefly<TState, TEvent>(
        IJournal<TState, TEvent> journal,
        Func<long, string, Task> deliver,
        Action<Exception> failed,
        CancellationToken cancellation
    )
    {
        try
        {
            await JoinOrStartDelivery(journal, deliver, failed).WaitAsync(timeout, clock, cancellation);
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException)
        {
            // The events are recorded, and the delivery continues.
        }
    }

    /// <summary>Delivers all messages of this stream in the database. Returns true if none is left.</summary>
    public async Task<bool> DispatchAll<TState, TEvent>(
        IJournal<TState, TEvent> journal,
        Func<long, string, Task> deliver,
        Action<Exception> failed,
        CancellationToken cancellation
    )
    {
        await journal.ReadNewEvents(cancellation);
        return await JoinOrStartDelivery(journal, deliver, failed).WaitAsync(cancellation);
    }

    /// <summary>Never throws: undelivered messages are tried again later.</summary>
    private Task<bool> JoinOrStartDelivery<TState, TEvent>(
        IJournal<TState, TEvent> journal,
        Func<long, string, Task> deliver,
        Action<Exception> failed
    )
    {
        if (_delivery.IsCompleted)
        {
            _delivery = DeliverAll(journal, deliver, failed);
        }

        return _delivery;
    }

    private static async Task<bool> DeliverAll<TState, TEvent>(
        IJournal<TState, TEvent> journal,
        Func<long, string, Task> deliver,
        Action<Exception> failed
    )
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
            failed(e);
            return false;
        }
    }
}
