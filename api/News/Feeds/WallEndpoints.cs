using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Centres;
using NetworkBackend.Feeds;

namespace NetworkBackend.Api.Feeds;

/// <summary>The language of the overview.</summary>
internal sealed record WallFilter(string? Language, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<WallFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var language = query.ReadOneOf("lang", Languages.Known);
        return new(new WallFilter(Languages.Tag(language), query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentChoiceQueryParameter(
            "lang",
            "The language of titles and summaries. Falls back to the closest available language. lettlest is short for nb-x-lettlest.",
            Languages.Known
        );
}

/// <summary>The overview for the front page.</summary>
/// <param name="Joint">The newest entries of the joint feed, up to ten.</param>
/// <param name="Centres">All centres, sorted by id.</param>
internal sealed record WallResponse(ImmutableArray<FeedEntryResponse> Joint, ImmutableArray<WallCentreResponse> Centres)
{
    public static WallResponse Of(Wall wall, string? language) =>
        new(
            [.. wall.Joint.Select(entry => FeedEntryResponse.Of(FeedId.Joint, entry, language))],
            [.. wall.Centres.Select(centre => WallCentreResponse.Of(centre, language))]
        );
}

/// <summary>A centre in the overview.</summary>
/// <param name="Id">The centre, as in <c>GET /v1/centres/{id}</c>.</param>
/// <param name="Name">The name in the centre's current profile.</param>
/// <param name="Kind">Whether it is a regional or a local centre.</param>
/// <param name="Newest">The newest entry of its feed; null if the feed is empty.</param>
/// <param name="SilentSince">When that entry was published.</param>
/// <param name="SilentDays">The number of calendar days in Europe/Oslo since then.</param>
internal sealed record WallCentreResponse(
    OrganisationId Id,
    string Name,
    CentreKind Kind,
    FeedEntryResponse? Newest,
    DateTimeOffset? SilentSince,
    int? SilentDays
)
{
    public static WallCentreResponse Of(WallCentre centre, string? language) =>
        new(
            centre.Id,
            centre.Name,
            centre.Kind,
            centre.Newest is { } entry ? FeedEntryResponse.Of(FeedId.OfCentre(centre.Id), entry, language) : null,
            centre.Newest?.Published,
            centre.SilentDays
        );
}

internal sealed class WallEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/wall")
            .InChapter(FeedEndpoints.Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, Get)
            .WithOperation(FeedOperations.GetWall)
            .WithResponseCache();

    private static async Task<ApiResult<WallResponse>> Get(
        WallFilter filter,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => WallResponse.Of(await grains.FeedQueries.GetFrontPage(cancellation), filter.Language);
}
