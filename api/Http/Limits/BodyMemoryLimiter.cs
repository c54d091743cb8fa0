using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// Limits the memory and the time for request bodies that are being received. One key gets at most half of the memory.
/// </summary>
internal sealed class BodyMemoryLimiter(GatewayOptions options, TimeProvider clock) : ISingleton
{
    private readonly Lock gate = new();
    private readonly Dictionary<ClientKey, long> taken = [];
    private readonly long most = options.BodyMegabytes * 1024L * 1024;
    private long all;

    /// <summary>The time limit for a whole body.</summary>
    public TimeSpan BodyTimeout { get; } = TimeSpan.FromSeconds(options.BodySeconds);

    /// <summary>The number of keys and addresses that use memory now.</summary>
    internal int ClientCount
    {
        get
        {
            lock (gate)
            {
                return taken.Count;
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
        lock (gate)
        {
            var had = taken.GetValueOrDefault(client);
            if (all + bytes > most || had + bytes > most / 2)
            {
                return false;
            }

            taken[client] = had + bytes;
            all += bytes;
            return true;
        }
    }

    internal void Release(ClientKey client, long bytes)
    {
        lock (gate)
        {
            all -= bytes;
            var left = taken[client] - bytes;
            taken[client] = left;
            if (left == 0)
            {
                taken.Remove(client);
            }
        }
    }
}

/// <summary>The memory of one request's body. Disposing it returns the memory.</summary>
internal sealed class BodyMemoryShare(BodyMemoryLimiter room, ClientKey client, TimeProvider clock) : IDisposable
{
    private long has;

    /// <summary>Cancelled when the body takes too long.</summary>
    public CancellationTokenSource CreateBodyReadTimeout() => new(room.BodyTimeout, clock);

    /// <summary>Takes memory for the given bytes; false if there is not enough.</summary>
    public bool TryGrowTo(long bytes)
    {
        if (bytes > has)
        {
            if (!room.TryReserve(client, bytes - has))
            {
                return false;
            }

            has = bytes;
        }

        return true;
    }

    public void Dispose()
    {
        if (has > 0)
        {
            room.Release(client, has);
            has = 0;
        }
    }
}
