using NetworkBackend.Api.Changes;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Selections;
using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Selections;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Centres;

internal sealed class CentreEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } = new("Centres", "The user-run centres, and their staff.");

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<CentreView>(1, CentreView.Changes, CentreResponse.From);

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/centres").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(CentreOperations.ListCentres);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(CentreOperations.GetCentre);
        group.MapPut("/{id}", Put).WithOperation(CentreOperations.PutCentre);
        group.MapPatch("/{id}", Patch).WithOperation(CentreOperations.PatchCentre);
        group.MapPost("/{id}/redactions", Redact).WithOperation(CentreOperations.RedactCentre);
        group.MapPost("/{id}/close", CloseDown).WithOperation(CentreOperations.CloseCentre);
        group.MapPost("/{id}/reopen", Reopen).WithOperation(CentreOperations.ReopenCentre);
        group
            .MapMethods("/{id}/staff", Endpoints.GetAndHeadMethods, StaffEndpoints.List)
            .WithOperation(CentreOperations.ListStaff);
        group.MapPut("/{id}/staff/{person}", StaffEndpoints.SetRole).WithOperation(CentreOperations.PutStaff);
        group.MapDelete("/{id}/staff/{person}", StaffEndpoints.RemoveRole).WithOperation(CentreOperations.DeleteStaff);
    }

    private static async Task<ApiResult<ListResponse<CentreResponse>>> List(
        CentreFilter filter,
        SelectionContexts contexts,
        HttpContext http,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var region = filter.Region is { } typed
            ? (await contexts.LoadSiteContext(Selection.All, http)).FindRegionByName(typed) ?? typed
            : null;
        var hours = await grains.OpeningHoursQueries.ListSummaries(null, clock.GetUtcNow(), cancellation);
        return filter.Page.ToListResponse(
            await grains.CentreQueries.List(
                filter.Kind,
                region,
                filter.Closed,
                filter.Page.After,
                filter.Page.Fetch,
                cancellation
            ),
            centre => centre.Id.Value,
            centre => CentreResponse.From(centre).WithComputedHoursIfUnwritten(hours)
        );
    }

    private static async Task<ApiResult<CentreResponse>> Get(
        OrganisationId id,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var centre = await grains.Centre(id).Get(cancellation);
        ImmutableArray<HoursLine> hours = centre.Value
            is { Profile.Contact.OpeningHours: null }
                or { Profile.Contact: null }
            ? await grains.OpeningHoursQueries.ListSummaries(id, clock.GetUtcNow(), cancellation)
            : [];
        return centre.ToResult(it => CentreResponse.From(it).WithComputedHoursIfUnwritten(hours));
    }

    private static async Task<ApiResult<CentreResponse>> Put(
        OrganisationId id,
        Write<CentreRequest> write,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var hours = await grains.OpeningHoursQueries.ListSummaries(id, clock.GetUtcNow(), cancellation);
        return await write.CreateOrReplace(
            $"/v1/centres/{id}",
            () => grains.Centre(id).Get(cancellation),
            () => grains.Centre(id).SaveProfile(write.Command, write.Body.ToProfile(), cancellation),
            it => CentreResponse.From(it).WithComputedHoursIfUnwritten(hours)
        );
    }

    private static async Task<ApiResult<CentreResponse>> Patch(
        OrganisationId id,
        Write<CentrePatch> write,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var hours = await grains.OpeningHoursQueries.ListSummaries(id, clock.GetUtcNow(), cancellation);
        return await MergePatches.ApplyAsPut(
            write.Command,
            () => grains.Centre(id).Get(cancellation),
            CentreResponse.From,
            async (Command command, CentreRequest current) =>
            {
                var outcome = await grains
                    .Centre(id)
                    .SaveProfile(command, write.Body.ApplyAndConvertToProfile(current), cancellation);
                return outcome.ToResult(it => CentreResponse.From(it).WithComputedHoursIfUnwritten(hours));
            }
        );
    }

    private static async Task<ApiResult<CentreResponse>> Redact(
        OrganisationId id,
        Write<RedactCentreRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Centre(id).RedactEarlierProfiles(write.Command, write.Body.Reason, cancellation)).ToResult(
            CentreResponse.From
        );

    private static async Task<ApiResult<CentreResponse>> CloseDown(
        OrganisationId id,
        Write<CloseCentreRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Centre(id).Close(write.Command, write.Body.Successor, cancellation);
        return outcome.ToResult(CentreResponse.From);
    }

    private static async Task<ApiResult<CentreResponse>> Reopen(
        OrganisationId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Centre(id).Reopen(write.Command, cancellation)).ToResult(CentreResponse.From);
}
