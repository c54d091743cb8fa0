using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Weekly;

namespace NetworkBackend.Api.Agendas;

internal sealed class ClosingEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/centres").InChapter(CentreEndpoints.Chapter);
        group.MapPost("/{id}/hours/close", Close).WithOperation(ClosingOperations.CloseDays);
        group.MapPost("/{id}/hours/reopen", Reopen).WithOperation(ClosingOperations.ReopenDays);
    }

    private static async Task<ApiResult<ClosedDaysResponse>> Close(
        OrganisationId id,
        Write<CloseDaysRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (WeeklyErrors.CheckDaysExist([("$.date", write.Body.Date), ("$.until", write.Body.Until)]) is { } problem)
        {
            return problem;
        }

        var outcome = await grains.Closings(id).CloseDays(write.Command, write.Body.ToClosing(), cancellation);
        return outcome.ToResult(ClosedDaysResponse.From);
    }

    private static async Task<ApiResult<ClosedDaysResponse>> Reopen(
        OrganisationId id,
        Write<ReopenDaysRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (WeeklyErrors.CheckDaysExist([("$.date", write.Body.Date), ("$.until", write.Body.Until)]) is { } problem)
        {
            return problem;
        }

        var outcome = await grains.Closings(id).ReopenDays(write.Command, write.Body.ToReopening(), cancellation);
        return outcome.ToResult(ClosedDaysResponse.From);
    }
}
