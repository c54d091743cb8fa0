using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Monitoring;

internal sealed class StatusEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } = new("Status", "The state of the installation, for operators.");

    public static void Map(ApiRoutes routes) =>
        routes.V1.MapGroup("/status").Under(Chapter).MapMethods("", Endpoints.Read, Get).Is(StatusOperations.GetStatus);

    private static async Task<ApiResult<StatusResponse>> Get(
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.StatusQueries.Read(caller, cancellation);
        return outcome.Succeeded ? StatusResponse.From(outcome.Value) : outcome.Refusal.ToProblem();
    }
}
