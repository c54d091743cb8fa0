using System.Collections.Concurrent;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Streams;

/// <summary>
/// Limits the number of streams for each client, and the cost of events that are no longer in memory.
/// </summary>
internal sealed class StreamLimiter(GatewayOptions options, RateLimits limits) : ISingleton
{
    private readonly ConcurrentDictionary<ClientKey, int> _readers = new();

    public static Problem TooManyStreams { get; } =
        new(
            429,
            "stream.too_many",
            "Too many open streams for this key or IP address. `/v1/changes/stream` has all public changes in one stream."
        )
        {
            RetryAfterSeconds = 60,
        };

    /// <summary>The number of clients with open streams.</summary>
    internal int ClientCount => _readers.Count;

    /// <summary>The timeouts for slow clients.</summary>
    public ClientTimeouts Timeouts => options.Timeouts;

    /// <summary>
    /// Reserves a stream for the client. Returns false if it has reached its limit. Release the stream with
    /// <see cref="ReleaseStream"/>.
    /// </summary>
    public bool TryReserveStream(HttpContext http)
    {
        var client = ClientKeyOf(http);
        if (
            options.StreamsPerClient == 0
            || _readers.AddOrUpdate(client, 1, (_, number) => number + 1) <= options.StreamsPerClient
        )
        {
            return true;
        }

        ReleaseStream(http);
        return false;
    }

    public void ReleaseStream(HttpContext http)
    {
        var client = ClientKeyOf(http);
        if (options.StreamsPerClient > 0 && _readers.AddOrUpdate(client, 0, (_, number) => number - 1) <= 0)
        {
            _readers.TryRemove(KeyValuePair.Create(client, 0));
        }
    }

    /// <summary>
    /// Waits until the client may read events that are no longer in memory. Each read counts towards the rate limit
    /// like a page of a list, and takes a request slot, which the caller must release. This prevents clients from
    /// reading the whole history repeatedly at the cost of one request.
    /// </summary>
    public async Task AcquireHistoryQuotaAndSlot(HttpContext http, TimeProvider clock, CancellationToken stopping)
    {
        while (
            limits.TakeTokensOrGetWait(ClientKeyOf(http), RateLimitKind.Read, RequestCosts.Page) is > 0 and var seconds
        )
        {
            // The delay of Retry-After: the response has begun, so it can no longer be a 429. Ends when the quota
            // allows a page, or the client disconnects.
            await Task.Delay(TimeSpan.FromSeconds(seconds), clock, stopping);
        }

        while (http.Features.Get<RequestSlot>() is { } slot && !await slot.TryReacquire())
        {
            // The gateway is overloaded, and the response has begun, so it can no longer be a 503. Ends when a slot is
            // free, or the client disconnects.
            await Task.Delay(TimeSpan.FromSeconds(1), clock, stopping);
        }
    }

    private static ClientKey ClientKeyOf(HttpContext http) => RateLimits.ClientKeyOf(http, http.Caller());
}
