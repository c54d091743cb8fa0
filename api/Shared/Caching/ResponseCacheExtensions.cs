using Microsoft.AspNetCore.Http.Metadata;

namespace NetworkBackend.Api.Caching;

/// <summary>Marks a read whose response to the public depends only on its address, the data and the minute.</summary>
internal sealed class CacheableEndpointMarker;

/// <summary>Routes marked endpoints through the response cache.</summary>
/// <remarks>
/// <para>A public output, such as a page, feed or calendar, consists of a query and the code that formats its result.
/// The cache is emptied at every write, so a new output needs no cache invalidation of its own.</para>
/// <para>For a page of the site, or an endpoint that takes the feeds' standard filters (a selection): Nothing: it is
/// cached.</para>
/// <para>For another public list or file: Append <c>.Cached()</c> to its route. The route's handler must return an
/// <c>ApiResult</c>, a <c>FileResult</c> or a <c>PreparedResponse</c>.</para>
/// <para>For a list as RSS, Atom, JSON Feed and HTML: Add a <c>PublicList</c>, a query in
/// <c>api/Shared/Selections/ListFeeds.cs</c>, a case in <c>FeedFiles.ReadListAsFeedOutput</c> that calls the query, and
/// a route in <c>SyndicationEndpoints</c>. WebSub then works too.</para>
/// <para>For a format for all feeds: Write a function from <c>FeedOutput</c> to bytes, and name it in
/// <c>FeedFormat</c>.</para>
/// <para>By default, a cached response expires at the next full minute. If your output needs another expiry time, set
/// <c>Expires</c> on its <c>PreparedResponse</c>, or <c>RightUntil</c> on its page. To test that the output is never
/// stale, add its URL to <c>tests/integration/Shared/Caching/ChangingCentre.cs</c>.</para>
/// </remarks>
internal static class ResponseCacheExtensions
{
    /// <summary>Caches an endpoint. Those that take a selection are cached without this.</summary>
    public static RouteHandlerBuilder WithResponseCache(this RouteHandlerBuilder endpoint) =>
        endpoint.WithMetadata(new CacheableEndpointMarker());

    public static ValueTask<object?> CacheIfMarked(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    ) =>
        context.HttpContext.GetEndpoint()!.Metadata.GetMetadata<CacheableEndpointMarker>() is null
            ? next(context)
            : ServeThroughCache(context, next);

    private static async ValueTask<object?> ServeThroughCache(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var http = context.HttpContext;
        var responses = http.GetEndpoint()!.Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>();
        var isFile = responses.Any(it => it.Type == typeof(Stream));
        var request = CacheRequest.Of(http, isFile ? OutputSize.Document : OutputSize.List);
        var cache = http.RequestServices.GetRequiredService<ResponseCache>();
        return await cache.GetOrRender(request, async () => (IResult)(await next(context))!, http.RequestAborted);
    }
}
