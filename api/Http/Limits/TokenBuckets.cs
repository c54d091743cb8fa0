using System.Collections.Concurrent;
using System.Threading.RateLimiting;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// A token bucket for each client. The framework's partitioned limiter takes a global lock, twice for each request that
/// reports the remaining tokens.
/// </summary>
internal sealed class TokenBuckets : IDisposable
{
    private readonly ConcurrentDictionary<ClientKey, TokenBucketRateLimiter> _buckets = new();
    private readonly RateLimitHeaders _headers;
    private readonly TokenBucketRateLimiterOptions _options;
    private readonly Lock _gate = new();

    /// <summary>Runs only while there are buckets, so that it does not wake an idle server.</summary>
    private readonly ITimer _tending;

    private TokenBuckets(string name, int perMinute, TimeProvider clock)
    {
        // Ten times a second if that adds at least one token, otherwise at the rate of the tokens.
        var perTick = Math.Max(1, perMinute / 600);
        var period = TimeSpan.FromMinutes(1) * perTick / perMinute;
        _headers = new(name, perMinute);
        _options = new()
        {
            TokenLimit = perMinute,
            TokensPerPeriod = perTick,
            ReplenishmentPeriod = period,
            QueueLimit = 0,
            AutoReplenishment = false,
        };
        _tending = clock.CreateTimer(_ => RefillAndPrune(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>The number of clients that have used tokens.</summary>
    internal int Count => _buckets.Count;

    /// <summary>The buckets of one limit; null for no limit.</summary>
    public static TokenBuckets? CreateIfLimited(string name, int perMinute, TimeProvider clock) =>
        perMinute > 0 ? new(name, perMinute, clock) : null;

    /// <summary>Takes the cost of a request and returns the remaining tokens; 0, or the seconds to wait.</summary>
    public int TakeTokensOrGetWait(HttpContext http, ClientKey client, int price = 1)
    {
        var seconds = TakeTokensOrGetWait(client, price, out var left);
        _headers.Write(http.Response.Headers, left, seconds);
        return seconds;
    }

    /// <summary>
    /// Takes tokens; returns 0, or the seconds until they are available. A cost above the limit takes everything.
    /// </summary>
    public int TakeTokensOrGetWait(ClientKey client, int price, out int left)
    {
        var bucket = _buckets.TryGetValue(client, out var known) ? known : AddBucket(client);
        price = Math.Min(price, _options.TokenLimit);
        using var lease = bucket.AttemptAcquire(price);
        left = RemainingTokens(bucket);
        return lease.IsAcquired ? 0 : _headers.SecondsUntilAvailable(Math.Max(1, price - left));
    }

    /// <summary>True when the bucket is empty.</summary>
    public bool IsExhausted(ClientKey client) =>
        _buckets.TryGetValue(client, out var bucket) && RemainingTokens(bucket) == 0;

    public void Dispose() => _tending.Dispose();

    private TokenBucketRateLimiter AddBucket(ClientKey client)
    {
        lock (_gate)
        {
            if (_buckets.IsEmpty)
            {
                _tending.Change(_options.ReplenishmentPeriod, _options.ReplenishmentPeriod);
            }

            return _buckets.GetOrAdd(client, static (_, options) => new(options), _options);
        }
    }

    private static int RemainingTokens(TokenBucketRateLimiter bucket) =>
        (int)bucket.GetStatistics()!.CurrentAvailablePermits;

    /// <summary>
    /// Refills the buckets and removes full ones, because a new bucket is full, too. A concurrent request may get one
    /// extra token.
    /// </summary>
    internal void RefillAndPrune()
    {
        foreach (var (client, bucket) in _buckets)
        {
            if (bucket.IdleDuration is not null)
            {
                _buckets.TryRemove(client, out _);
            }
            else
            {
                bucket.TryReplenish();
            }
        }

        lock (_gate)
        {
            if (_buckets.IsEmpty)
            {
                _tending.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            }
        }
    }
}
