using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// Limits the memory and the time for request bodies that are being received. One key gets at most half of the memory.
/// </summary>
internal sealed class BodyMemoryLimiter(GatewayOptions options, TimeProvider clock) : ISingleton
{
    private readonly Lock _gate = new();
    private readonly Dictionary<ClientKey, long> _taken = [];
    private readonly long _maxBytes = options.BodyMegabytes * 1024L * 1024;
    private long _all;

    /// <summary>The time limit for a whole body.</summary>
    public TimeSpan BodyTimeout { get; } = TimeSpan.FromSeconds(options.BodySeconds);

    /// <summary>The number of keys and addresses that use memory now.</summary>
    internal int ClientCount
    {
        get
        {
            lock (_gate)
            {
                return _taken.Count;
            }
        }
    }

    /// <summary>Creates an empty share for one request.</summary>
    public BodyMemoryShare CreateEmptyShare(HttpContext http) =>
        CreateEmptyShare(RateLimits.ClientKeyOf(http, http.Caller()));

    internal BodyMemoryShare CreateEmptyShare(ClientKey client) => new(this, client, clock);

    /// <summary>Takes memory; false if there is not enough.</summary>
    internal bool TryReserve(ClientKey client, long bytes)
    {
        lock (_gate)
        {
            var had = _taken.GetValueOrDefault(client);
            if (_all + bytes > _maxBytes || had + bytes > _maxBytes / 2)
            {
                return false;
            }

            _taken[client] = had + bytes;
            _all += bytes;
            return true;
        }
    }

    internal void Release(ClientKey client, long bytes)
    {
        lock (_gate)
        {
            _all -= bytes;
            var left = _taken[client] - bytes;
            _taken[client] = left;
            if (left == 0)
            {
                _taken.Remove(client);
            }
        }
    }
}

/// <summary>The memory of one request's body. Disposing it returns the memory.</summary>
internal sealed class BodyMemoryShare(BodyMemoryLimiter limiter, ClientKey client, TimeProvider clock) : IDisposable
{
    private long _has;

    /// <summary>Cancelled when the body takes too long.</summary>
    public CancellationTokenSource CreateBodyReadTimeout() => new(limiter.BodyTimeout, clock);

    /// <summary>Takes memory for the given bytes; false if there is not enough.</summary>
    public bool TryGrowTo(long bytes)
    {
        if (bytes > _has)
        {
            if (!limiter.TryReserve(client, bytes - _has))
            {
                return false;
            }

            _has = bytes;
        }

        return true;
    }

    public void Dispose()
    {
        if (_has > 0)
        {
            limiter.Release(client, _has);
            _has = 0;
        }
    }
}
