using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Topics;
using NetworkBackend.Selections;

namespace NetworkBackend.Api.Selections;

/// <summary>A tag in public use.</summary>
/// <param name="Tag">The tag in lower case, for the parameter <c>tag</c>.</param>
/// <param name="Suggested">True if the desk suggests it to all centres.</param>
/// <param name="Updates">The number of public updates with it.</param>
/// <param name="Agenda">The number of listed activities and offerings with it.</param>
internal sealed record TagResponse(string Tag, bool Suggested, int Updates, int Agenda)
{
    public static TagResponse From(TagUse use) =>
        new(use.Tag, SuggestedTag.All.Any(it => it.Tag == use.Tag), use.Updates, use.Agenda);
}

internal sealed class TagEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/tags")
            .InChapter(TopicEndpoints.Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, List)
            .WithOperation(SelectionOperations.ListTags)
            .WithResponseCache();

    private static async Task<ApiResult<ListResponse<TagResponse>>> List(
        Page page,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        page.ToListResponse(
            await grains.TagQueries.List(page.After, page.Fetch, cancellation),
            it => it.Tag,
            TagResponse.From
        );
}
