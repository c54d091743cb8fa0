using Microsoft.AspNetCore.Http.Metadata;

namespace NetworkBackend.Api.Caching;

/// <summary>Marks a read whose response to the public depends only on its address, the data and the minute.</summary>
internal sealed class CachedOutput;

/// <summary>Leads marked endpoints through the <see cref="ResponseCache"/>.</summary>
internal static class CachedOutputs
{
    /// <summary>Caches an endpoint. Those that take a selection are cached without this.</summary>
    public static RouteHandlerBuilder Cached(this RouteHandlerBuilder endpoint) =>
        endpoint.WithMetadata(new CachedOutput());

    public static ValueTask<object?> Filter(EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        context.HttpContext.GetEndpoint()!.Metadata.GetMetadata<CachedOutput>() is null
            ? next(context)
            : Answer(context, next);

    private static async ValueTask<object?> Answer(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var responses = http.GetEndpoint()!.Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>();
        var isFile = responses.Any(it => it.Type == typeof(Stream));
        var request = CacheRequest.Of(http, isFile ? OutputSize.Document : OutputSize.List);
        var cache = http.RequestServices.GetRequiredService<ResponseCache>();
        return await cache.Get(request, async () => (IResult)(await next(context))!, http.RequestAborted);
    }
}
