namespace NetworkBackend.Shared.Outbound;

/// <summary>Limits the number of concurrent calls and the duration of each. Further calls wait.</summary>
/// <param name="places">The number of concurrent calls.</param>
/// <param name="timeout">The time-out of a call.</param>
/// <param name="moment">
/// After this time a call gives up its slot and continues without it, so that slow servers delay nobody; null for
/// never.
/// </param>
internal sealed class CallQueue(int places, TimeSpan timeout, TimeSpan? moment = null) : IDisposable
{
    private readonly SemaphoreSlim _free = new(places);

    /// <summary>Makes a call as soon as a slot is free.</summary>
    /// <exception cref="OperationCanceledException">The call timed out.</exception>
    public async Task<T> CallWhenSlotIsFree<T>(Func<CancellationToken, Task<T>> call, CancellationToken cancellation)
    {
        await _free.WaitAsync(cancellation);
        Slot slot = new(_free);
        try
        {
            using var timeLimit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            timeLimit.CancelAfter(timeout);
            using CancellationTokenSource slow = new(moment ?? Timeout.InfiniteTimeSpan);
            using var leaving = slow.Token.Register(slot.ReleaseOnce);
            return await call(timeLimit.Token);
        }
        finally
        {
            slot.ReleaseOnce();
        }
    }

    public void Dispose() => _free.Dispose();

    private sealed class Slot(SemaphoreSlim free)
    {
        private int _isLeft;

        /// <summary>Never throws, because nobody could catch an exception of the timer.</summary>
        public void ReleaseOnce()
        {
            if (Interlocked.Exchange(ref _isLeft, 1) == 1)
            {
                return;
            }

            try
            {
                free.Release();
            }
            catch (ObjectDisposedException)
            {
                // The process is stopping, and no call waits any more.
            }
        }
    }
}
