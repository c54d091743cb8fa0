using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Sources;

namespace NetworkBackend.Api.Sources;

internal sealed class SourceEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Sources", "External feeds from which a centre's news is imported, their health, and possible duplicates.");

    public static void Map(ApiRoutes routes)
    {
        var centres = routes.V1.MapGroup("/centres/{id}").InChapter(Chapter);
        centres.MapMethods("/sources", Endpoints.GetAndHeadMethods, List).WithOperation(SourceOperations.ListSources);
        centres.MapPost("/sources", Register).WithOperation(SourceOperations.RegisterSource);
        var group = routes.V1.MapGroup("/sources").InChapter(Chapter);
        group.MapMethods("/{source}", Endpoints.GetAndHeadMethods, Get).WithOperation(SourceOperations.GetSource);
        group.MapPatch("/{source}", Change).WithOperation(SourceOperations.ChangeSource);
        group.MapDelete("/{source}", Remove).WithOperation(SourceOperations.RemoveSource);
        group.MapPost("/{source}/poll", Poll).WithOperation(SourceOperations.PollSource);
        group
            .MapMethods("/{source}/health", Endpoints.GetAndHeadMethods, GetHealth)
            .WithOperation(SourceOperations.GetSourceHealth);
    }

    private static async Task<ApiResult<ListResponse<NewsSourceResponse>>> List(
        OrganisationId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.SourceQueries.List(caller, id, page.After, page.Fetch, cancellation);
        return outcome.Succeeded
            ? page.ToListResponse(outcome.Value, it => it.Id.Value, NewsSourceResponse.From)
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<NewsSourceResponse>> Register(
        OrganisationId id,
        Write<NewsSourceRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var source = write.DeriveId<SourceId>("src");
        var outcome = await grains.Source(source).Register(write.Command, write.Body.ToDraft(id), cancellation);
        return outcome.ToResult(NewsSourceResponse.From) with { Location = $"/v1/sources/{source}" };
    }

    private static async Task<ApiResult<NewsSourceResponse>> Get(
        SourceId source,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Source(source).Get(caller, cancellation)).ToResult(NewsSourceResponse.From);

    private static async Task<ApiResult<NewsSourceResponse>> Change(
        SourceId source,
        Write<NewsSourcePatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Source(source).Edit(write.Command, write.Body.ToChange(), cancellation);
        return outcome.ToResult(NewsSourceResponse.From);
    }

    private static async Task<ApiResult<NoContent>> Remove(
        SourceId source,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Source(source).Remove(write.Command, cancellation)).ToResult(_ => NoContent.Instance);

    /// <summary>
    /// Releases the request slot while waiting for the source's server, so that the call does not count towards the
    /// limit of concurrent requests.
    /// </summary>
    private static async Task<ApiResult<SourceHealthResponse>> Poll(
        SourceId source,
        Write<Nothing> write,
        HttpContext http,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        http.Features.Get<RequestSlot>()?.Release();
        return (await grains.Source(source).Poll(write.Command.By, cancellation)).ToResult(SourceHealthResponse.From);
    }

    private static async Task<ApiResult<SourceHealthResponse>> GetHealth(
        SourceId source,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Source(source).GetHealth(caller, cancellation)).ToResult(SourceHealthResponse.From);
}
