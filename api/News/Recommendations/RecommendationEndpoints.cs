using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Updates;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Recommendations;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Recommendations;

internal sealed class RecommendationEndpoints : IEndpoints
{
    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<RecommendationsView>(10, RecommendationsView.Changes, RecommendationsResponse.From);

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/updates").InChapter(UpdateEndpoints.Chapter);
        group.MapMethods("/{id}/recommendations", Endpoints.GetAndHeadMethods, Get).WithOperation(RecommendationOperations.GetRecommendations);
        group.MapPut("/{id}/recommendations", Put).WithOperation(RecommendationOperations.PutRecommendations);
        group.MapPut("/{id}/recommendations/{number:int:min(1)}/answer", Answer).WithOperation(RecommendationOperations.AnswerRecommendation);
        group.MapPost("/{id}/recommendations/{number:int:min(1)}/seen", RecordFollowUp).WithOperation(RecommendationOperations.SeeRecommendation);
    }

    private static async Task<ApiResult<RecommendationsResponse>> Get(
        UpdateId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Recommendations(id).Get(caller, cancellation)).ToResult(RecommendationsResponse.From);

    private static async Task<ApiResult<RecommendationsResponse>> Put(
        UpdateId id,
        Write<RecommendationsRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (
            write.RequiresExistingResource
            && !(await grains.Recommendations(id).Get(write.Command.By, cancellation)).Succeeded
        )
        {
            return GatewayProblems.PreconditionFailed;
        }

        var outcome = await grains
            .Recommendations(id)
            .ReplaceRecommendations(
                write.Command,
                [.. write.Body.Items.Select(it => it.ToRecommendation())],
                cancellation
            );
        var answer = outcome.ToResult(RecommendationsResponse.From);
        if (!write.IsCreateOnly)
        {
            return answer;
        }

        return answer with
        {
            Status = StatusCodes.Status201Created,
            Location = $"/v1/updates/{id}/recommendations",
        };
    }

    private static async Task<ApiResult<RecommendationsResponse>> Answer(
        UpdateId id,
        int number,
        Write<RecommendationAnswerRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Recommendations(id)
            .RecordAnswer(write.Command, number, write.Body.ToAnswer(), write.Body.EraseEarlier, cancellation);
        return outcome.ToResult(RecommendationsResponse.From);
    }

    private static async Task<ApiResult<RecommendationsResponse>> RecordFollowUp(
        UpdateId id,
        int number,
        Write<RecommendationSeenRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var again = DayAttribute.ParseOrNull(write.Body.Again);
        var outcome = await grains
            .Recommendations(id)
            .RecordFollowUp(write.Command, number, write.Body.Text, again, write.Body.EraseEarlier, cancellation);
        return outcome.ToResult(RecommendationsResponse.From);
    }
}
