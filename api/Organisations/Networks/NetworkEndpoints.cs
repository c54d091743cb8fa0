using NetworkBackend.Api.Changes;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

internal sealed class NetworkEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Networks", "Networks of organisations, and their memberships. Both sides agree to a membership.");

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<NetworkView>(3, NetworkView.Changes, NetworkResponse.Of);

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/networks").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(NetworkOperations.ListNetworks);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(NetworkOperations.GetNetwork);
        group.MapPut("/{id}", Put).WithOperation(NetworkOperations.PutNetwork);
        group.MapPatch("/{id}", Patch).WithOperation(NetworkOperations.PatchNetwork);
        group.MapMemberships();
        group.MapSync();
        group.MapRemovals();
        group.MapReport();
    }

    private static async Task<ApiResult<ListResponse<NetworkResponse>>> List(
        Page page,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        page.ToListResponse(
            await grains.NetworkQueries.List(page.After, page.Fetch, cancellation),
            network => network.Id.Value,
            NetworkResponse.Of
        );

    private static async Task<ApiResult<NetworkResponse>> Get(
        NetworkId id,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Network(id).Get(cancellation)).ToResult(NetworkResponse.Of);

    private static Task<ApiResult<NetworkResponse>> Put(
        NetworkId id,
        Write<NetworkRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        write.CreateOrReplace(
            $"/v1/networks/{id}",
            () => grains.Network(id).Get(cancellation),
            () => grains.Network(id).SaveProfile(write.Command, write.Body.ToProfile(), cancellation),
            NetworkResponse.Of
        );

    private static Task<ApiResult<NetworkResponse>> Patch(
        NetworkId id,
        Write<NetworkPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        MergePatches.ApplyAsPut(
            write.Command,
            () => grains.Network(id).Get(cancellation),
            NetworkResponse.Of,
            async (Command command, NetworkRequest current) =>
            {
                var outcome = await grains
                    .Network(id)
                    .SaveProfile(command, write.Body.ApplyAndConvertToProfile(current), cancellation);
                return outcome.ToResult(NetworkResponse.Of);
            }
        );
}
