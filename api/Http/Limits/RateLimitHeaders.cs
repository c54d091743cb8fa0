using System.Globalization;
using Microsoft.Extensions.Primitives;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// The headers of draft-ietf-httpapi-ratelimit-headers: the policy, the remaining tokens and the time until reset.
/// </summary>
internal sealed class RateLimitHeaders(string name, int perMinute)
{
    private readonly StringValues _policy = string.Create(
        CultureInfo.InvariantCulture,
        $"\"{name}\";q={perMinute};w=60"
    );

    // The remaining tokens are rounded down to a thousandth of the limit, so that busy pages can reuse the text.
    private readonly int _step = Math.Max(1, perMinute / 1000);
    private StringValues _last;
    private int _lastLeft = -1;

    /// <param name="left">Remaining tokens.</param>
    /// <param name="seconds">Seconds to wait after a refusal; 0 otherwise.</param>
    public void Write(IHeaderDictionary headers, int left, int seconds)
    {
        headers["RateLimit-Policy"] = _policy;
        headers["RateLimit"] =
            seconds == 0 ? CachedHeaderValue(left - (left % _step)) : FormatHeaderValue(left, seconds);
    }

    /// <summary>Seconds until so many tokens are available, at least one: the value of <c>Retry-After</c>.</summary>
    public int SecondsUntilAvailable(int tokens) => Math.Max(1, (int)(((60L * tokens) + perMinute - 1) / perMinute));

    /// <summary>Seconds until the whole limit is available again.</summary>
    internal int SecondsUntilFull(int left) => (int)Math.Ceiling((perMinute - left) * 60.0 / perMinute);

    private StringValues CachedHeaderValue(int left)
    {
        // Concurrent requests may write an extra value; each value is correct.
        if (_lastLeft != left)
        {
            _last = FormatHeaderValue(left, SecondsUntilFull(left));
            _lastLeft = left;
        }

        return _last;
    }

    private string FormatHeaderValue(int left, int seconds) =>
        string.Create(CultureInfo.InvariantCulture, $"\"{name}\";r={left};t={seconds}");
}
