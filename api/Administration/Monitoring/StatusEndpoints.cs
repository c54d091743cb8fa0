using NetworkBackend.Api.Http;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Api.Monitoring;

internal sealed class StatusEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } = new("Status", "The state of the installation, for operators.");

    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/status")
            .InChapter(Chapter)
            .MapMethods("", Endpoints.GetAndHeadMethods, Get)
            .WithOperation(StatusOperations.GetStatus);

    private static async Task<ApiResult<StatusResponse>> Get(
        Caller caller,
        IGrainFactory grains,
        ProxyFaults proxyFaults,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.StatusQueries.GetStatus(caller, cancellation);
        return outcome.Succeeded ? StatusResponse.From(outcome.Value, proxyFaults) : outcome.Refusal.ToProblem();
    }
}
