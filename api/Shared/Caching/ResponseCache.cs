using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Changes;

namespace NetworkBackend.Api.Caching;

/// <summary>The one cache of public responses: pages, feeds, calendars and lists. Thread-safe.</summary>
/// <remarks>
/// <para>The response to a sign-up for an activity does not wait until the gateways have emptied their caches. The
/// server instead checks the event log for new events twice a second, and then invalidates the caches.</para>
/// <para>The cache is not used for the staff's pages (the desk), participants' private links or unlisted activities,
/// nor for requests with a credential or an <c>If-Position</c> header.</para>
/// <para>A cached response counts against the rate limit like any other. If it were free, a client could tell from the
/// rate-limit header that somebody else had recently requested the same URL.</para>
/// <para>While the database is down, cached news feeds are still served. A feed that nobody has requested since the
/// last write is not in the cache, and returns <c>503</c>.</para>
/// <para>The <c>ETag</c> of a cached response is a hash of its content, so it is the same on all gateways.</para>
/// </remarks>
internal sealed class ResponseCache(CacheLease lease, RenderLimiter limiter, RateLimits limits, TimeProvider clock)
    : IPageCache,
        ISingleton
{
    public Task? TryServe(HttpContext http)
    {
        if (
            CacheKey.OfCacheableRequest(http) is not { } key
            || lease.CurrentResponseStore?.FindAndCountRead(key, clock.GetUtcNow()) is not { } response
        )
        {
            return null;
        }

        var isNegotiated =
            http.Request.Headers.Accept.Count > 0 && response.Representation.MediaType == "application/json";
        if (isNegotiated && !RequireJsonAcceptMiddleware.AcceptsJson(http.Request))
        {
            return null;
        }

        var wait = limits.TakeTokensOrGetWait(http, RateLimitKind.Read, price: response.Cost);
        return wait > 0
            ? GatewayProblems.TooManyRequests(wait).ExecuteAsync(http)
            : response.Serve(http, isPrivate: false);
    }

    /// <summary>Finds a response, or renders and keeps it. Concurrent requests for an address render it once.</summary>
    /// <param name="render">Reads the data, and writes the response. Problems and redirects are not kept.</param>
    /// <param name="waiting">Stops waiting for others.</param>
    public async Task<IResult> GetOrRender(CacheRequest request, Func<Task<IResult>> render, CancellationToken waiting)
    {
        // Readers of one slow search must not wait for it here, where they hold the capacity of all reads.
        if (!request.IsSearch && await FindAfterPendingRender(request.Key, waiting) is { } cached)
        {
            return cached;
        }

        if (limiter.LimiterFor(request.Size, request.IsSearch) is not { } slots)
        {
            return await RenderAndStore(request, render);
        }

        request.Slot?.Release();
        using var turn = await slots.AcquireSlot(request.Client, waiting);
        if (turn is null)
        {
            return GatewayProblems.Overloaded;
        }

        // Another request may have rendered it meanwhile.
        return await FindAfterPendingRender(request.Key, waiting) ?? await RenderAndStore(request, render);
    }

    private async ValueTask<PreparedResponse?> FindAfterPendingRender(CacheKey? cacheKey, CancellationToken waiting)
    {
        if (cacheKey is not { } key || lease.CurrentResponseStore is not { } store)
        {
            return null;
        }

        if (store.Rendering.TryGetValue(key, out var rendering))
        {
            await rendering.WaitAsync(waiting);
        }

        return store.FindAndCountRead(key, clock.GetUtcNow());
    }

    private async Task<IResult> RenderAndStore(CacheRequest request, Func<Task<IResult>> render)
    {
        // The store is chosen before any data is read. After a write meanwhile, no new request looks into it.
        if (request.Key is not { } key || lease.CurrentLeaseGrant is not { Store: var store, Version: var version })
        {
            return await render();
        }

        VersionCheck.ReadAt(version);
        var started = clock.GetUtcNow();
        TaskCompletionSource done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        store.Rendering.TryAdd(key, done.Task);
        try
        {
            var result = await render();
            if ((result as IPreparableResult)?.PrepareIfCacheable() is not { } response)
            {
                return result;
            }

            store.Add(key, response with { Cost = request.Cost }, started);
            return response;
        }
        finally
        {
            store.Rendering.TryRemove(KeyValuePair.Create(key, done.Task));
            done.SetResult();
        }
    }
}
