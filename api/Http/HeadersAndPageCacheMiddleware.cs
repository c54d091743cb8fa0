using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Traces;

namespace NetworkBackend.Api.Http;

/// <summary>
/// The first middleware: sets the trace id and the security headers, removes tracking parameters, and serves cached
/// pages.
/// </summary>
internal sealed class HeadersAndPageCacheMiddleware(RequestDelegate next, IPageCache cache)
{
    public Task InvokeAsync(HttpContext http)
    {
        TraceIds.AssignToResponse(http);
        SecurityHeaders.WriteDefaults(http);
        TrackingParameters.RemoveFromRequest(http.Request);
        if (cache.TryServe(http) is { } served)
        {
            return served;
        }

        return SecurityHeaders.IsPreflight(http.Request) ? SecurityHeaders.AnswerPreflight(http) : next(http);
    }
}

/// <summary>Pages that are served from memory, before routing and authentication.</summary>
internal interface IPageCache
{
    /// <summary>Sends the response if the page is cached; otherwise returns null.</summary>
    Task? TryServe(HttpContext http);
}
