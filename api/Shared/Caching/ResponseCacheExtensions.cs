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
/// <para>For another public list or file: Append <see cref="WithResponseCache"/> to its route. The route's handler must
/// return an <see cref="ApiResult{T}"/>, a <see cref="FileResult"/> or a <see cref="PreparedResponse"/>.</para>
/// <para>For a list as RSS, Atom, JSON Feed and HTML: Add a <c>PublicList</c> with a case in <c>PublicList.Named</c>, a
/// query in <c>ListFeeds</c>, and a case in <c>FeedFiles.ReadListAsFeedOutput</c> that calls the query. WebSub then
/// works too. For webhooks, say in <c>SelectedResources</c> which changes affect it. Then add an operation to
/// <c>SelectionOperations</c>, and a route and its handler to
/// <c>api/News/Feeds/Syndication/SyndicationEndpoints.cs</c>:</para>
/// <code>
/// feeds.MapMethods("/responses.{format}", Endpoints.GetAndHeadMethods, GetSubmittedResponsesFeed)
///     .WithOperation(SelectionOperations.GetResponseFeed).ProducesFile(mediaTypes).WithOrder(-1);
/// </code>
/// <para>For a format for all feeds: Write a function from <c>FeedOutput</c> to bytes, and name it in
/// <c>FeedFormat.All</c>.</para>
/// <para>By default, a cached response expires at the next full minute. If your output needs another expiry time, set
/// <see cref="PreparedResponse.Expires"/>, or <c>SitePage.ValidUntil</c> for a page. To test that the output is
/// never stale, add its URL to <c>tests/integration/Shared/Caching/ChangingCentre.cs</c>.</para>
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
