using Microsoft.AspNetCore.Http.Features;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Positions;

namespace NetworkBackend.Api.Caching;

/// <summary>The address of a response. Links in responses have the scheme and host of the request.</summary>
internal readonly record struct CacheKey(bool IsHttps, string Host, string Target)
{
    /// <summary>
    /// Null for a request that bypasses the cache: one with a credential, or one for a certain position.
    /// </summary>
    public static CacheKey? OfCacheableRequest(HttpContext http)
    {
        var request = http.Request;
        var headers = request.Headers;
        var isRead = HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);
        if (!isRead || headers.Authorization.Count > 0 || headers.ContainsKey(ReadYourWritesMiddleware.Condition))
        {
            return null;
        }

        return new(
            request.IsHttps,
            headers.Host.ToString(),
            http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget
        );
    }
}

/// <summary>What the cache needs of a request. Rendering can outlast the request itself.</summary>
/// <param name="Key">Its address; null to bypass the cache.</param>
/// <param name="Size">Decides where it waits in the <see cref="RenderLimiter"/>.</param>
/// <param name="Client">Who waits there.</param>
/// <param name="Slot">The capacity that it gives back meanwhile.</param>
/// <param name="Cost">The tokens of the rate limit that it costs.</param>
internal sealed record CacheRequest(CacheKey? Key, OutputSize Size, ClientKey Client, RequestSlot? Slot, int Cost = 1)
{
    /// <summary>True if it has search words.</summary>
    public bool IsSearch { get; init; }

    public static CacheRequest Of(HttpContext http, OutputSize size)
    {
        var client = RateLimits.ClientKeyOf(http, http.Caller());
        return new(
            CacheKey.OfCacheableRequest(http),
            size,
            client,
            http.Features.Get<RequestSlot>(),
            RequestCosts.RateLimitTokensFor(http)
        )
        {
            IsSearch = !string.IsNullOrWhiteSpace(http.Request.Query["q"]),
        };
    }
}
