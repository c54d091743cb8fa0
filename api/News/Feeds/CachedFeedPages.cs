using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Positions;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Api.Feeds;

/// <summary>
/// Serves frequently requested feed pages from memory, before routing and authentication. A URL that was served from a copy before is served from it again
/// while the copy is valid. All other requests continue normally.
/// </summary>
internal sealed class CachedFeedPages(RateLimits limits) : IPageCache, ISingleton
{
    private const int Kept = 4096;
    private const int Longest = 256;
    private static readonly StringValues Public = "public, no-cache";
    private readonly ConcurrentDictionary<string, Target> targets = new(StringComparer.Ordinal);

    /// <summary>Sends the response if the page is cached; otherwise returns null.</summary>
    public Task? TryServe(HttpContext http)
    {
        var request = http.Request;
        if (request.Path.Value?.StartsWith("/v1/feeds/", StringComparison.Ordinal) != true || !IsPlain(request)
            || !targets.TryGetValue(http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget, out var target)
            || target.Copy.Live?.Find(target.Key) is not { } page)
        {
            return null;
        }

        target.Copy.Touch();
        return limits.Take(http, RateLimitKind.Read) is > 0 and var seconds ? GatewayProblems.TooMany(seconds).ExecuteAsync(http) : page.Serve(http, Public);
    }

    /// <summary>Records that a URL can be served from a copy.</summary>
    public void Remember(HttpContext http, FeedCopy copy, PageKey key)
    {
        var address = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (address.Length > Longest || !IsPlain(http.Request))
        {
            return;
        }

        if (targets.Count >= Kept)
        {
            targets.Clear();
        }

        targets[address] = new(copy, key);
    }

    /// <summary>True for an anonymous request whose response depends on nothing but its URL.</summary>
    private static bool IsPlain(HttpRequest request)
    {
        var headers = request.Headers;
        return (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method))
            && headers.Authorization.Count == 0
            && !headers.ContainsKey(ReadYourWritesMiddleware.Condition)
            && (headers.Accept.Count == 0 || ContentNegotiationMiddleware.TakesJson(request));
    }

    private sealed record Target(FeedCopy Copy, PageKey Key);
}
