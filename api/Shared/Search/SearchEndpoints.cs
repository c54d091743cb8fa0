using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Search;

internal sealed class SearchEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Search",
            "Full-text search in updates, centres, networks, activities and consultations, in Bokmål and Nynorsk."
        );

    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/search")
            .InChapter(Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, Search)
            .WithOperation(SearchOperations.Search);

    private static async Task<ApiResult<ListResponse<FoundThingResponse>>> Search(
        SearchFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        filter.Page.ToListResponse(
            await grains.SearchQueries.ListMatches(
                caller,
                filter.Selection,
                filter.After,
                filter.Page.Fetch,
                cancellation
            ),
            SearchFilter.CursorKeyOf,
            FoundThingResponse.From
        );
}
