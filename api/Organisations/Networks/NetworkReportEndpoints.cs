using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

internal static class NetworkReportEndpoints
{
    public static void MapReport(this IEndpointRouteBuilder networks) =>
        networks
            .MapMethods("/{id}/report", Endpoints.GetAndHeadMethods, Get)
            .WithOperation(NetworkOperations.GetNetworkReport);

    private static async Task<ApiResult<NetworkReportResponse>> Get(
        NetworkId id,
        Page page,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var network = await grains.Network(id).Get(cancellation);
        if (network.Refusal is { } refusal)
        {
            return refusal.ToProblem();
        }

        var figures = await grains.NetworkQueries.GetStatistics(id, cancellation);
        var participants = await grains.NetworkQueries.ListParticipants(id, page.After, page.Fetch, cancellation);
        var recorded = await grains.NetworkQueries.ListRecordedParticipants(id, cancellation);
        return NetworkReportResponse.Of(
            network.Value!,
            figures,
            recorded,
            page.ToListResponse(participants, it => it.Organisation.Value, ParticipantResponse.From)
        );
    }
}
