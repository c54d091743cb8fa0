using NetworkBackend.Api.Changes;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Pages;

namespace NetworkBackend.Api.Pages;

internal sealed class PageEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Pages", "Static pages of the public site: about, contact, privacy, accessibility and others.");

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<PageView>(6, PageView.Changes, PageResponse.From);

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/pages").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(PageOperations.ListPages);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(PageOperations.GetPage);
        group.MapPut("/{id}", Put).WithOperation(PageOperations.PutPage);
        group.MapPatch("/{id}", Patch).WithOperation(PageOperations.PatchPage);
        group.MapDelete("/{id}", Delete).WithOperation(PageOperations.DeletePage);
    }

    private static async Task<ApiResult<ListResponse<PageResponse>>> List(
        Page page,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        page.ToListResponse(
            await grains.PageQueries.List(page.After, page.Fetch, cancellation),
            it => it.Id.Value,
            PageResponse.From
        );

    private static async Task<ApiResult<PageResponse>> Get(
        PageId id,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Page(id).Get(cancellation)).ToResult(PageResponse.From);

    private static Task<ApiResult<PageResponse>> Put(
        PageId id,
        Write<PageRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        write.CreateOrReplace(
            $"/v1/pages/{id}",
            () => grains.Page(id).Get(cancellation),
            () => grains.Page(id).Revise(write.Command, write.Body.ToChangeErasingEarlierVersions(), cancellation),
            PageResponse.From
        );

    private static async Task<ApiResult<NoContent>> Delete(
        PageId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Page(id).Remove(write.Command, cancellation)).ToResult(_ => NoContent.Instance);

    private static Task<ApiResult<PageResponse>> Patch(
        PageId id,
        Write<PagePatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        MergePatches.ApplyAsPut(
            write.Command,
            () => grains.Page(id).Get(cancellation),
            PageResponse.From,
            async (Command command, PageRequest current) =>
            {
                var outcome = await grains
                    .Page(id)
                    .Revise(command, write.Body.ApplyTo(current).ToChangeErasingEarlierVersions(), cancellation);
                return outcome.ToResult(PageResponse.From);
            }
        );
}
