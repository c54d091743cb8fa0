using NetworkBackend.Activities;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Evaluations;

namespace NetworkBackend.Api.Evaluations;

internal sealed class EvaluationEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Evaluations",
            "Anonymous evaluations by participants. Results are hidden below a minimum number of answers, and comparable across years and centres."
        );

    private static readonly ListResponse<CommonQuestionResponse> bank = new(
        [.. CommonQuestions.All.Select(CommonQuestionResponse.From)],
        null
    );

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/activities").InChapter(Chapter);
        group.MapMethods("/{id}/evaluation", Endpoints.GetAndHeadMethods, Get).WithOperation(EvaluationOperations.GetEvaluation);
        group.MapPut("/{id}/evaluation", Put).WithOperation(EvaluationOperations.PutEvaluation);
        group.MapPost("/{id}/evaluation/codes", CreateParticipantCodes).WithOperation(EvaluationOperations.MakeEvaluationCodes);
        group.MapPost("/{id}/evaluation/answers", SubmitAnswers).WithOperation(EvaluationOperations.AnswerEvaluation);
        group.MapPost("/{id}/evaluation/close", Close).WithOperation(EvaluationOperations.CloseEvaluation);
        group.MapPost("/{id}/evaluation/redactions", RedactFreeTextAnswers).WithOperation(EvaluationOperations.RedactEvaluation);
        group.MapMethods("/{id}/evaluation/results", Endpoints.GetAndHeadMethods, GetResults).WithOperation(EvaluationOperations.GetEvaluationResults);
        var all = routes.V1.MapGroup("/evaluations").InChapter(Chapter);
        all.MapMethods("/questions", Endpoints.GetAndHeadMethods, ApiResult<ListResponse<CommonQuestionResponse>> () => bank)
            .WithOperation(EvaluationOperations.ListCommonQuestions);
        all.MapMethods("/results", Endpoints.GetAndHeadMethods, CompareAcrossActivities).WithOperation(EvaluationOperations.CompareEvaluations);
    }

    private static async Task<ApiResult<EvaluationResponse>> Get(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Evaluation(id).Get(caller.PublicIfLackingActivityScope(), cancellation)).ToResult(
            EvaluationResponse.From
        );

    private static async Task<ApiResult<EvaluationResponse>> Put(
        ActivityId id,
        Write<EvaluationRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (write.Command.Expected is not { } basedOn)
        {
            return GatewayProblems.PreconditionOrCreate;
        }

        var command = write.Command with { Expected = null };
        var version = (int)Math.Min(basedOn, int.MaxValue);
        var outcome = await grains.Evaluation(id).SavePlan(command, version, write.Body.ToPlan(), cancellation);
        var answer = outcome.ToResult(EvaluationResponse.From);
        if (!write.IsCreateOnly)
        {
            return answer;
        }

        return answer with
        {
            Status = StatusCodes.Status201Created,
            Location = $"/v1/activities/{id}/evaluation",
        };
    }

    private static async Task<ApiResult<CodesResponse>> CreateParticipantCodes(
        ActivityId id,
        Write<CodesRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Evaluation(id).CreateCodes(write.Command, write.Body.Count, cancellation);
        return outcome.ToResult(it => new CodesResponse(it)) with { Status = StatusCodes.Status201Created };
    }

    private static async Task<ApiResult<EvaluationResponse>> SubmitAnswers(
        ActivityId id,
        Write<AnswersRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Evaluation(id)
            .SubmitAnswers(
                write.Command,
                write.Body.Code,
                [.. write.Body.Answers.Select(it => it.ToAnswer())],
                cancellation
            );
        return outcome.ToResult(EvaluationResponse.From);
    }

    private static async Task<ApiResult<EvaluationResponse>> Close(
        ActivityId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Evaluation(id).Close(write.Command, cancellation)).ToResult(EvaluationResponse.From);

    private static async Task<ApiResult<ResultsResponse>> RedactFreeTextAnswers(
        ActivityId id,
        Write<RedactEvaluationRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var evaluation = grains.Evaluation(id);
        var command = write.Command with { Expected = null };
        var body = write.Body;
        var outcome = body.Words is { } words
            ? await evaluation.RedactWords(command, body.Text ?? "", words, body.Reason, cancellation)
            : await evaluation.RedactAnswers(command, body.Text, body.Reason, cancellation);
        return outcome.ToResult(ResultsResponse.From);
    }

    private static async Task<ApiResult<ResultsResponse>> GetResults(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Evaluation(id).GetResults(caller.PublicIfLackingActivityScope(), cancellation)).ToResult(
            ResultsResponse.From
        );

    private static async Task<ApiResult<ListResponse<ComparedResponse>>> CompareAcrossActivities(
        ComparisonListFilter filter,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        filter.Page.ToListResponse(
            await grains.EvaluationQueries.ListResultsForQuestion(
                filter.Filter,
                filter.Before,
                filter.Page.Fetch,
                cancellation
            ),
            ComparisonListFilter.CursorKeyOf,
            ComparedResponse.From
        );
}
