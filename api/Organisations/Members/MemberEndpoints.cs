using NetworkBackend.Api.Changes;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;

namespace NetworkBackend.Api.Members;

internal sealed class MemberEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Members", "Organisations that belong to networks and are not centres.");

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<MemberView>(2, MemberView.Changes, MemberResponse.From);

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/members").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(MemberOperations.ListMembers);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(MemberOperations.GetMember);
        group.MapPut("/{id}", Put).WithOperation(MemberOperations.PutMember);
        group.MapPatch("/{id}", Patch).WithOperation(MemberOperations.PatchMember);
    }

    private static async Task<ApiResult<ListResponse<MemberResponse>>> List(
        MemberFilter filter,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        filter.Page.ToListResponse(
            await grains.MemberQueries.List(filter.Kind, filter.Page.After, filter.Page.Fetch, cancellation),
            member => member.Id.Value,
            MemberResponse.From
        );

    private static async Task<ApiResult<MemberResponse>> Get(
        OrganisationId id,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Member(id).Get(cancellation)).ToResult(MemberResponse.From);

    private static Task<ApiResult<MemberResponse>> Put(
        OrganisationId id,
        Write<MemberRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        write.CreateOrReplace(
            $"/v1/members/{id}",
            () => grains.Member(id).Get(cancellation),
            () => grains.Member(id).SaveProfile(write.Command, write.Body.ToProfile(), cancellation),
            MemberResponse.From
        );

    private static Task<ApiResult<MemberResponse>> Patch(
        OrganisationId id,
        Write<MemberPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        MergePatches.ApplyAsPut(
            write.Command,
            () => grains.Member(id).Get(cancellation),
            MemberResponse.From,
            async (Command command, MemberRequest current) =>
            {
                var outcome = await grains
                    .Member(id)
                    .SaveProfile(command, write.Body.ApplyAndConvertToProfile(current), cancellation);
                return outcome.ToResult(MemberResponse.From);
            }
        );
}
