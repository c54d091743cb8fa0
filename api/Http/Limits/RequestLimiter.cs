using System.Threading.RateLimiting;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// Limits concurrent requests. More requests wait in order for up to two seconds; beyond that, and beyond the queue's length, they are refused. The
/// gateway keeps its throughput under overload this way. One client gets at most half of the capacity, and reads get at most three quarters, so that
/// writes always have room.
/// </summary>
internal sealed class RequestLimiter : IDisposable, ISingleton
{
    private static readonly TimeSpan longest = TimeSpan.FromSeconds(2);
    private readonly Lock gate = new();
    private readonly Dictionary<ClientKey, Present> present = [];
    private readonly ConcurrencyLimiter? capacity;
    private readonly ConcurrencyLimiter? readCapacity;
    private readonly TimeProvider clock;
    private readonly Present most;
    private readonly Present mostOfOne;
    private Present all;

    public RequestLimiter(GatewayOptions options, TimeProvider clock)
    {
        this.clock = clock;
        var room = options.RequestsAtOnce + options.RequestsWaiting;
        most = new(room, ToRead(room));
        mostOfOne = new(Math.Max(1, room / 2), ToRead(Math.Max(1, room / 2)));
        if (options.RequestsAtOnce > 0)
        {
            capacity = Capacity(options.RequestsAtOnce, room);
            readCapacity = Capacity(ToRead(options.RequestsAtOnce), room);
        }
    }

    /// <summary>The number of clients with requests here.</summary>
    internal int Addresses
    {
        get
        {
            lock (gate)
            {
                return present.Count;
            }
        }
    }

    internal bool IsUnlimited => capacity is null;

    /// <summary>Creates a slot for a request, which must then be taken.</summary>
    public RequestSlot For(HttpContext http)
    {
        RequestSlot slot = new(this, RateLimits.Of(http, null), RateLimits.IsRead(http.Request), http.RequestAborted);
        http.Features.Set(slot);
        http.Response.OnStarting(static it => ((RequestSlot)it).LeaveOnStart(), slot);
        return slot;
    }

    public void Dispose()
    {
        capacity?.Dispose();
        readCapacity?.Dispose();
    }

    /// <summary>Waits for the capacity; null if there is none. Dispose it afterwards.</summary>
    internal async ValueTask<RequestUsage?> Enter(ClientKey client, bool reads, CancellationToken aborted)
    {
        if (!TryAdd(client, reads))
        {
            return null;
        }

        RequestUsage usage = new(this, client, reads);
        var isIn = false;
        try
        {
            isIn = await Acquire(usage, reads, aborted);
            return isIn ? usage : null;
        }
        finally
        {
            if (!isIn)
            {
                usage.Dispose();
            }
        }
    }

    /// <summary>Three quarters, so that at least one of two remains for writes.</summary>
    private static int ToRead(int capacity) => Math.Max(1, capacity - Math.Max(1, capacity / 4));

    private static ConcurrencyLimiter Capacity(int number, int waiting) =>
        new(
            new ConcurrencyLimiterOptions()
            {
                PermitLimit = number,
                QueueLimit = waiting,
                QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
            }
        );

    private bool TryAdd(ClientKey client, bool reads)
    {
        lock (gate)
        {
            var one = present.GetValueOrDefault(client);
            if (!all.HasRoom(most, reads) || !one.HasRoom(mostOfOne, reads))
            {
                return false;
            }

            all = all.With(1, reads);
            present[client] = one.With(1, reads);
            return true;
        }
    }

    private void Remove(ClientKey client, bool reads)
    {
        lock (gate)
        {
            var left = present[client].With(-1, reads);
            all = all.With(-1, reads);
            if (left.Number == 0)
            {
                present.Remove(client);
            }
            else
            {
                present[client] = left;
            }
        }
    }

    /// <summary>Reads first wait for the capacity of reads and then for the total, so that they never hold what a write could use.</summary>
    private async ValueTask<bool> Acquire(RequestUsage usage, bool reads, CancellationToken aborted)
    {
        if ((!reads || usage.Hold(readCapacity!.AttemptAcquire())) && usage.Hold(capacity!.AttemptAcquire()))
        {
            return true;
        }

        using CancellationTokenSource timeout = new(longest, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, aborted);
        try
        {
            return (!reads || usage.HasLease || usage.Hold(await readCapacity!.AcquireAsync(1, either.Token)))
                && usage.Hold(await capacity!.AcquireAsync(1, either.Token));
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>The number of requests, and how many of them read.</summary>
    private readonly record struct Present(int Number, int Reading)
    {
        public bool HasRoom(Present most, bool reads) => Number < most.Number && (!reads || Reading < most.Reading);

        public Present With(int number, bool reads) => new(Number + number, Reading + (reads ? number : 0));
    }

    /// <summary>The capacity that a request holds.</summary>
    internal sealed class RequestUsage(RequestLimiter limiter, ClientKey client, bool reads) : IDisposable
    {
        private RateLimitLease? first;
        private RateLimitLease? second;

        /// <summary>True once it holds a lease. A read needs two.</summary>
        public bool HasLease => first is not null;

        /// <summary>Keeps the lease until the request ends; false if it was not granted.</summary>
        public bool Hold(RateLimitLease lease)
        {
            if (!lease.IsAcquired)
            {
                lease.Dispose();
                return false;
            }

            second = first;
            first = lease;
            return true;
        }

        public void Dispose()
        {
            first?.Dispose();
            second?.Dispose();
            limiter.Remove(client, reads);
        }
    }
}

/// <summary>A request's slot. It is released while the body is received and while the response is sent, so that slow clients block nobody.</summary>
internal sealed class RequestSlot(RequestLimiter limiter, ClientKey client, bool reads, CancellationToken aborted)
{
    private RequestLimiter.RequestUsage? usage;

    /// <summary>Takes the slot; false if there is no capacity.</summary>
    public async ValueTask<bool> Take()
    {
        if (limiter.IsUnlimited)
        {
            return true;
        }

        usage = await limiter.Enter(client, reads, aborted);
        return usage is not null;
    }

    /// <summary>Takes the slot again after it was released.</summary>
    public ValueTask<bool> Return() => usage is null ? Take() : new(true);

    public void Leave() => Interlocked.Exchange(ref usage, null)?.Dispose();

    public Task LeaveOnStart()
    {
        Leave();
        return Task.CompletedTask;
    }
}
