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
    )
    {
        var page = grains.Page(await grains.PageQueries.GetId(id, cancellation));
        return (await page.Get(cancellation)).ToResult(PageResponse.From);
    }

    private static async Task<ApiResult<PageResponse>> Put(
        PageId id,
        Write<PageRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var storedId = await grains.PageQueries.GetId(id, cancellation);
        var page = grains.Page(storedId);
        var change = write.Body.ToChangeErasingEarlierVersions() with { Slug = id };

        // A response that is sent back has the page's id, also where the URL has its slug.
        var idInBody = write.Body.Id == storedId.Value ? storedId : id;
        return await write.CreateOrReplace(
            $"/v1/pages/{idInBody}",
            () => page.Get(cancellation),
            () => page.Revise(write.Command, change, cancellation),
            PageResponse.From
        );
    }

    private static async Task<ApiResult<NoContent>> Delete(
        PageId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var page = grains.Page(await grains.PageQueries.GetId(id, cancellation));
        return (await page.Remove(write.Command, cancellation)).ToResult(_ => NoContent.Instance);
    }

    private static async Task<ApiResult<PageResponse>> Patch(
        PageId id,
        Write<PagePatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var page = grains.Page(await grains.PageQueries.GetId(id, cancellation));
        return await MergePatches.ApplyAsPut(
            write.Command,
            () => page.Get(cancellation),
            PageResponse.From,
            async (Command command, PageRequest current) =>
            {
                var change = write.Body.ApplyTo(current).ToChangeErasingEarlierVersions();
                var outcome = await page.Revise(command, change, cancellation);
                return outcome.ToResult(PageResponse.From);
            }
        );
    }
}
