using System.Threading.RateLimiting;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// Limits concurrent requests. More requests wait in order for up to two seconds; beyond that, and beyond the queue's
/// length, they are refused. The gateway keeps its throughput under overload this way. One client gets at most half of
/// the capacity, and reads get at most three quarters, so that writes always have room.
/// </summary>
internal sealed class RequestLimiter : IDisposable, ISingleton
{
    private static readonly TimeSpan maxWait = TimeSpan.FromSeconds(2);
    private readonly Lock _gate = new();
    private readonly Dictionary<ClientKey, Present> _present = [];
    private readonly ConcurrencyLimiter? _capacity;
    private readonly ConcurrencyLimiter? _readCapacity;
    private readonly TimeProvider _clock;
    private readonly Present _most;
    private readonly Present _mostOfOne;
    private Present _all;

    public RequestLimiter(GatewayOptions options, TimeProvider clock)
    {
        _clock = clock;
        var room = options.RequestsAtOnce + options.RequestsWaiting;
        _most = new(room, ReadShareOf(room));
        _mostOfOne = new(Math.Max(1, room / 2), ReadShareOf(Math.Max(1, room / 2)));
        if (options.RequestsAtOnce > 0)
        {
            _capacity = CreateConcurrencyLimiter(options.RequestsAtOnce, room);
            _readCapacity = CreateConcurrencyLimiter(ReadShareOf(options.RequestsAtOnce), room);
        }
    }

    /// <summary>The number of clients with requests here.</summary>
    internal int ClientCount
    {
        get
        {
            lock (_gate)
            {
                return _present.Count;
            }
        }
    }

    internal bool IsUnlimited => _capacity is null;

    /// <summary>Creates a slot for a request, which must then be taken.</summary>
    public RequestSlot CreateUnacquiredSlot(HttpContext http)
    {
        RequestSlot slot = new(
            this,
            RateLimits.ClientKeyOf(http, null),
            RateLimits.IsReadOnlyRequest(http.Request),
            http.RequestAborted
        );
        http.Features.Set(slot);
        http.Response.OnStarting(static it => ((RequestSlot)it).ReleaseOnResponseStart(), slot);
        return slot;
    }

    public void Dispose()
    {
        _capacity?.Dispose();
        _readCapacity?.Dispose();
    }

    /// <summary>Waits for the capacity; null if there is none. Dispose it afterwards.</summary>
    internal async ValueTask<CapacityLease?> AcquireCapacity(ClientKey client, bool reads, CancellationToken aborted)
    {
        if (!TryCountRequestWithinLimits(client, reads))
        {
            return null;
        }

        CapacityLease lease = new(this, client, reads);
        var isIn = false;
        try
        {
            isIn = await TryAcquireLeases(lease, reads, aborted);
            return isIn ? lease : null;
        }
        finally
        {
            if (!isIn)
            {
                lease.Dispose();
            }
        }
    }

    /// <summary>Three quarters, so that at least one of two remains for writes.</summary>
    private static int ReadShareOf(int capacity) => Math.Max(1, capacity - Math.Max(1, capacity / 4));

    private static ConcurrencyLimiter CreateConcurrencyLimiter(int number, int waiting) =>
        new(
            new ConcurrencyLimiterOptions()
            {
                PermitLimit = number,
                QueueLimit = waiting,
                QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
            }
        );

    private bool TryCountRequestWithinLimits(ClientKey client, bool reads)
    {
        lock (_gate)
        {
            var one = _present.GetValueOrDefault(client);
            if (!_all.HasRoomForRequest(_most, reads) || !one.HasRoomForRequest(_mostOfOne, reads))
            {
                return false;
            }

            _all = _all.AddRequests(1, reads);
            _present[client] = one.AddRequests(1, reads);
            return true;
        }
    }

    private void UncountRequest(ClientKey client, bool reads)
    {
        lock (_gate)
        {
            var left = _present[client].AddRequests(-1, reads);
            _all = _all.AddRequests(-1, reads);
            if (left.Number == 0)
            {
                _present.Remove(client);
            }
            else
            {
                _present[client] = left;
            }
        }
    }

    /// <summary>
    /// Reads first wait for the capacity of reads and then for the total, so that they never hold what a write could
    /// use.
    /// </summary>
    private async ValueTask<bool> TryAcquireLeases(CapacityLease lease, bool reads, CancellationToken aborted)
    {
        if (
            (!reads || lease.TryHoldLease(_readCapacity!.AttemptAcquire()))
            && lease.TryHoldLease(_capacity!.AttemptAcquire())
        )
        {
            return true;
        }

        using CancellationTokenSource timeout = new(maxWait, _clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, aborted);
        try
        {
            return (!reads || lease.HasLease || lease.TryHoldLease(await _readCapacity!.AcquireAsync(1, either.Token)))
                && lease.TryHoldLease(await _capacity!.AcquireAsync(1, either.Token));
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>The number of requests, and how many of them read.</summary>
    private readonly record struct Present(int Number, int Reading)
    {
        public bool HasRoomForRequest(Present most, bool reads) =>
            Number < most.Number && (!reads || Reading < most.Reading);

        public Present AddRequests(int number, bool reads) => new(Number + number, Reading + (reads ? number : 0));
    }

    /// <summary>The capacity that a request holds.</summary>
    internal sealed class CapacityLease(RequestLimiter limiter, ClientKey client, bool reads) : IDisposable
    {
        private RateLimitLease? _first;
        private RateLimitLease? _second;

        /// <summary>True once it holds a lease. A read needs two.</summary>
        public bool HasLease => _first is not null;

        /// <summary>Keeps the lease until the request ends; false if it was not granted.</summary>
        public bool TryHoldLease(RateLimitLease lease)
        {
            if (!lease.IsAcquired)
            {
                lease.Dispose();
                return false;
            }

            _second = _first;
            _first = lease;
            return true;
        }

        public void Dispose()
        {
            _first?.Dispose();
            _second?.Dispose();
            limiter.UncountRequest(client, reads);
        }
    }
}

/// <summary>
/// A request's slot. It is released while the body is received and while the response is sent, so that slow clients
/// block nobody.
/// </summary>
internal sealed class RequestSlot(RequestLimiter limiter, ClientKey client, bool reads, CancellationToken aborted)
{
    private RequestLimiter.CapacityLease? _lease;

    /// <summary>Takes the slot; false if there is no capacity.</summary>
    public async ValueTask<bool> TryAcquire()
    {
        if (limiter.IsUnlimited)
        {
            return true;
        }

        _lease = await limiter.AcquireCapacity(client, reads, aborted);
        return _lease is not null;
    }

    /// <summary>Takes the slot again after it was released.</summary>
    public ValueTask<bool> TryReacquire() => _lease is null ? TryAcquire() : new(true);

    public void Release() => Interlocked.Exchange(ref _lease, null)?.Dispose();

    public Task ReleaseOnResponseStart()
    {
        Release();
        return Task.CompletedTask;
    }
}
