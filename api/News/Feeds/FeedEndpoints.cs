using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Feeds;

internal sealed class FeedEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Feeds", "Updates in the order of publication: all, joint ones, and by centre, network and topic.");

    public static Problem NotFound => Explanations.ProblemForCode("feed.not_found");

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/feeds").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(FeedOperations.ListFeeds);
        group.MapMethods("/{feed}", Endpoints.GetAndHeadMethods, GetAllOrJointFeed).WithOperation(FeedOperations.GetFeed).Produces<FeedPageResponse>();
        group.MapMethods("/{kind}/{key}", Endpoints.GetAndHeadMethods, GetFeedByKindAndKey)
            .WithOperation(FeedOperations.GetFeedOf).Produces<FeedPageResponse>();
        group.MapMethods("/networks/{id}/members", Endpoints.GetAndHeadMethods, GetMembersOnlyFeed)
            .WithOperation(FeedOperations.GetFeedOfMembers).Produces<FeedPageResponse>();
        group.MapPins();
    }

    private static async Task<ApiResult<ListResponse<FeedResponse>>> List(
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        page.ToListResponse(
            await grains.FeedQueries.List(caller, page.After, page.Fetch, cancellation),
            feed => feed.Feed.Value,
            FeedResponse.From
        );

    private static Task<IResult> GetAllOrJointFeed(
        string feed,
        FeedFilter filter,
        FeedPageReader reading,
        HttpContext http
    ) => GetFeedByName(feed, filter, reading, http);

    private static Task<IResult> GetFeedByKindAndKey(
        string kind,
        string key,
        FeedFilter filter,
        FeedPageReader reading,
        HttpContext http
    ) => GetFeedByName($"{kind}/{key}", filter, reading, http);

    private static Task<IResult> GetMembersOnlyFeed(
        NetworkId id,
        FeedFilter filter,
        FeedPageReader reading,
        HttpContext http
    ) => GetFeedByName(FeedId.OfMembers(id).Value, filter, reading, http);

    private static async Task<IResult> GetFeedByName(
        string name,
        FeedFilter filter,
        FeedPageReader reading,
        HttpContext http
    ) => FeedId.TryFrom(name, out var feed) && await reading.Read(feed, filter, http) is { } answer ? answer : NotFound;
}

/// <summary>Reads a page of a feed, whole or selected.</summary>
internal sealed class FeedPageReader(SelectionContexts contexts, IGrainFactory grains) : ISingleton
{
    /// <summary>The page or a problem; null if the feed does not exist or the caller may not read it.</summary>
    public async Task<IResult?> Read(FeedId feed, FeedFilter filter, HttpContext http)
    {
        if (!await grains.FeedQueries.CanRead(http.Caller(), feed, http.RequestAborted))
        {
            return null;
        }

        var selection = filter.Selection;
        if (
            !selection.IsAll
            && SelectionContexts.CheckFeedPeriodAndNames(selection, await contexts.LoadSiteContext(selection, http))
                is { } problem
        )
        {
            return problem;
        }

        var page = await grains.FeedQueries.GetPage(filter.ToQuery(feed), http.RequestAborted);
        ApiResult<FeedPageResponse> result = FeedPageResponse.Of(feed, page, filter);
        return result.PrepareIfCacheable()! with { Feed = feed.Value, Expires = DateTimeOffset.MaxValue };
    }
}
