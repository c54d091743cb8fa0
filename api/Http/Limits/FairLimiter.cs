using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// Limits concurrent expensive work. Each client has one request in the queue at a time, so that a client with many
/// requests delays others by one only.
/// </summary>
/// <param name="atOnce">How many run at once.</param>
/// <param name="maxClients">How many clients may run or wait. Further ones are refused at once.</param>
internal class FairLimiter(int atOnce, int maxClients = int.MaxValue) : IDisposable
{
    private readonly SemaphoreSlim _all = new(atOnce, atOnce);
    private readonly Dictionary<ClientKey, ClientQueue> _queues = [];

    /// <summary>How long a request waits for others of its client, and then for those of other clients.</summary>
    internal TimeSpan MaximumWait { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The number of clients with requests here.</summary>
    internal int ClientCount
    {
        get
        {
            lock (_queues)
            {
                return _queues.Count;
            }
        }
    }

    /// <summary>
    /// Waits for a slot, which is released when disposed; null if the queue or the wait was too long.
    /// </summary>
    public Task<IDisposable?> AcquireSlot(HttpContext http)
    {
        // A request that waits here does not keep its general request slot.
        http.Features.Get<RequestSlot>()?.Release();
        return AcquireSlot(RateLimits.ClientKeyOf(http, http.Caller()), http.RequestAborted);
    }

    internal async Task<IDisposable?> AcquireSlot(ClientKey client, CancellationToken aborted)
    {
        if (TryJoinClientQueue(client) is not { } queue)
        {
            return null;
        }

        SlotLease lease = new(this, client, queue);
        var isEntered = false;
        try
        {
            isEntered = await lease.TryAcquire(aborted);
            return isEntered ? lease : null;
        }
        finally
        {
            if (!isEntered)
            {
                lease.Dispose();
            }
        }
    }

    public void Dispose()
    {
        _all.Dispose();
        GC.SuppressFinalize(this);
    }

    private ClientQueue? TryJoinClientQueue(ClientKey client)
    {
        lock (_queues)
        {
            if (_queues.Count >= maxClients && !_queues.ContainsKey(client))
            {
                return null;
            }

            if (!_queues.TryGetValue(client, out var queue))
            {
                queue = new();
                _queues[client] = queue;
            }

            queue.Count++;
            return queue;
        }
    }

    private void LeaveClientQueue(ClientKey client, ClientQueue queue)
    {
        lock (_queues)
        {
            if (--queue.Count == 0)
            {
                _queues.Remove(client);
            }
        }
    }

    /// <summary>The requests of one client.</summary>
    private sealed class ClientQueue
    {
        public SemaphoreSlim TurnSemaphore { get; } = new(1, 1);

        public int Count { get; set; }
    }

    private sealed class SlotLease(FairLimiter limiter, ClientKey client, ClientQueue queue) : IDisposable
    {
        private bool _holdsClientTurn;
        private bool _holdsSharedSlot;

        public async Task<bool> TryAcquire(CancellationToken aborted)
        {
            _holdsClientTurn = await queue.TurnSemaphore.WaitAsync(limiter.MaximumWait, aborted);
            if (!_holdsClientTurn)
            {
                return false;
            }

            _holdsSharedSlot = await limiter._all.WaitAsync(limiter.MaximumWait, aborted);
            return _holdsSharedSlot;
        }

        public void Dispose()
        {
            if (_holdsSharedSlot)
            {
                limiter._all.Release();
            }

            if (_holdsClientTurn)
            {
                queue.TurnSemaphore.Release();
            }

            limiter.LeaveClientQueue(client, queue);
        }
    }
}
