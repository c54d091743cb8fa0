using System.Collections.Immutable;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Selections;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Feeds;

internal sealed class FeedEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } = new("Feeds", "Updates in the order of publication: all, joint ones, and by centre, network and topic.");

    public static Problem NotFound => Explanations.Problem("feed.not_found");

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/feeds").Under(Chapter);
        group.MapMethods("", Endpoints.Read, List).Is(FeedOperations.ListFeeds);
        group.MapMethods("/{feed}", Endpoints.Read, GetShared).Is(FeedOperations.GetFeed).Produces<FeedPageResponse>();
        group.MapMethods("/{kind}/{key}", Endpoints.Read, GetOf).Is(FeedOperations.GetFeedOf).Produces<FeedPageResponse>();
        group.MapMethods("/networks/{id}/members", Endpoints.Read, GetOfMembers).Is(FeedOperations.GetFeedOfMembers).Produces<FeedPageResponse>();
        group.MapPins();
    }

    private static async Task<ApiResult<ListResponse<FeedResponse>>> List(Page page, Caller caller, IGrainFactory grains, CancellationToken cancellation) =>
        page.Of(await grains.FeedQueries.List(caller, page.After, page.Fetch, cancellation), feed => feed.Feed.Value, FeedResponse.From);

    private static Task<IResult> GetShared(string feed, FeedFilter filter, FeedPageReader reading, HttpContext http) => Get(feed, filter, reading, http);

    private static Task<IResult> GetOf(string kind, string key, FeedFilter filter, FeedPageReader reading, HttpContext http) =>
        Get($"{kind}/{key}", filter, reading, http);

    private static Task<IResult> GetOfMembers(NetworkId id, FeedFilter filter, FeedPageReader reading, HttpContext http) =>
        Get(FeedId.OfMembers(id).Value, filter, reading, http);

    private static async Task<IResult> Get(string name, FeedFilter filter, FeedPageReader reading, HttpContext http) =>
        FeedId.TryFrom(name, out var feed) && await reading.Read(feed, filter, http) is { } answer ? answer : NotFound;
}

/// <summary>Reads a page of a feed: from this gateway's copy, from the feed itself, or from the recorded older entries.</summary>
internal sealed class FeedPageReader(FeedCopies copies, CachedFeedPages hot, FeedDocumentLimiter room, SelectionContexts contexts, IGrainFactory grains)
    : ISingleton
{
    /// <summary>The page or a problem; null if the feed does not exist or the caller may not read it.</summary>
    public async Task<IResult?> Read(FeedId feed, FeedFilter filter, HttpContext http)
    {
        if (await copies.Find(http.Caller(), feed, http.RequestAborted) is not { } copy)
        {
            return null;
        }

        if (!filter.Selection.IsAll)
        {
            return await Selected(feed, filter, http);
        }

        var pages = await copy.Fresh(filter.Anew, http.RequestAborted);
        if (pages.Find(filter.Key) is { } page)
        {
            hot.Remember(http, copy, filter.Key);
            return new Served(page);
        }

        return await Older(feed, pages.Pinned, filter.Key, http.RequestAborted);
    }

    /// <summary>
    /// A page of older entries, read from the database in one query. The positions of entries never change, so none is skipped or repeated between pages.
    /// </summary>
    private async Task<IResult> Older(FeedId feed, ImmutableArray<FeedEntry> pinned, PageKey key, CancellationToken cancellation)
    {
        var entries = await grains.FeedQueries.Page(feed, key.Before, key.Limit + 1, cancellation);
        var shown = entries.AsSpan(0, Math.Min(key.Limit, entries.Length));
        return new ApiResult<FeedPageResponse> { Value = FeedPageResponse.Of(feed, null, pinned, shown, key, entries.Length > key.Limit) };
    }

    /// <summary>A page of the selected entries, read from the database. Few clients ask for the same selection.</summary>
    private async Task<IResult> Selected(FeedId feed, FeedFilter filter, HttpContext http)
    {
        if (SelectionContexts.UnknownToFeed(filter.Selection, await contexts.Of(filter.Selection, http)) is { } problem)
        {
            return problem;
        }

        using var turn = await room.Enter(http);
        if (turn is null)
        {
            return GatewayProblems.Overloaded;
        }

        var before = await filter.Before(feed, grains, http.RequestAborted);
        var (entries, next) = await grains.FeedQueries.Select(feed, filter.Selection, before, filter.Page.Limit, http.RequestAborted);
        var page = FeedPageResponse.Of(feed, version: null, pinned: [], entries.AsSpan(), filter.Key, hasMore: false);
        return new ApiResult<FeedPageResponse> { Value = page with { Next = next is null ? null : filter.Page.Next(FeedFilter.KeyOf(next)) } };
    }

    private sealed class Served(FeedPage page) : IResult
    {
        public Task ExecuteAsync(HttpContext http) => page.Serve(http, http.HasCredential() ? "private, no-cache" : "public, no-cache");
    }
}
