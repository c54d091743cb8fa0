using System.Globalization;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

internal sealed class SubmissionEndpoints : IEndpoints
{
    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/consultations").Under(ConsultationEndpoints.Chapter);
        group.MapMethods("/{id}/response/findings", Endpoints.Read, Findings).Is(ConsultationOperations.ListFindings);
        group.MapPost("/{id}/response/findings/{finding}/confirm", Confirm).Is(ConsultationOperations.ConfirmFinding);
        group.MapMethods("/{id}/response/export.md", Endpoints.Read, new Export(ResponseFormat.Markdown).Give).Is(ConsultationOperations.ExportMarkdown)
            .AnswersFile(DocumentTypes.Markdown);
        group.MapMethods("/{id}/response/export.html", Endpoints.Read, new Export(ResponseFormat.Html).Give).Is(ConsultationOperations.ExportHtml)
            .AnswersFile(DocumentTypes.Html);
        group.MapMethods("/{id}/response/export.docx", Endpoints.Read, new Export(ResponseFormat.Docx).Give).Is(ConsultationOperations.ExportDocx)
            .AnswersFile(DocumentTypes.Docx);
        group.MapPost("/{id}/response/submit", Submit).Is(ConsultationOperations.SubmitResponse);
        group.MapMethods("/{id}/submission", Endpoints.Read, Submission).Is(ConsultationOperations.GetSubmission);
        group.MapPatch("/{id}/submission", Change).Is(ConsultationOperations.ChangeSubmission);
        group.MapMethods("/{id}/submission/file", Endpoints.Read, SubmittedFile).Is(ConsultationOperations.GetSubmittedFile)
            .AnswersFile(DocumentTypes.Docx, DocumentTypes.Html, DocumentTypes.Markdown);
        group.MapPut("/{id}/submission/outcome", RecordOutcome).Is(ConsultationOperations.RecordOutcome);
        routes.V1.MapGroup("/submissions").Under(ConsultationEndpoints.Chapter)
            .MapMethods("/{sha256}", Endpoints.Read, OfFile).Is(ConsultationOperations.FindSubmission);
    }

    private static async Task<ApiResult<ListResponse<FindingResponse>>> Findings(
        ConsultationId id,
        FindingListFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (filter.Page.AfterNumber is not { } after)
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains
            .Consultation(id)
            .Findings(caller, filter.Confirmed, after, filter.Page.Fetch, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        return filter.Page.Of(
            outcome.Value,
            it => it.Number.ToString(CultureInfo.InvariantCulture),
            FindingResponse.From
        );
    }

    private static async Task<ApiResult<FindingResponse>> Confirm(
        ConsultationId id,
        FindingId finding,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).ConfirmFinding(write.Command, finding, cancellation);
        return outcome.ToResult(FindingResponse.From);
    }

    private static async Task<ApiResult<SubmissionResponse>> Submit(
        ConsultationId id,
        Write<SubmissionRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).Submit(write.Command, write.Body.ToSubmission(), cancellation);
        return outcome.ToResult(SubmissionResponse.From) with
        {
            Status = StatusCodes.Status201Created,
            Location = $"/v1/consultations/{id}/submission",
        };
    }

    private static async Task<ApiResult<SubmissionResponse>> Submission(
        ConsultationId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).Submission(caller, cancellation);
        return outcome.ToResult(SubmissionResponse.From);
    }

    private static async Task<FileResult> SubmittedFile(
        ConsultationId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Consultation(id).SubmittedFile(caller, cancellation)).ToResult(id);

    private static async Task<ApiResult<SubmissionResponse>> Change(
        ConsultationId id,
        Write<SubmissionPatch> write,
        HttpRequest request,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var command = write.Command with { Expected = null };
        var sentFile = SubmissionTag.FileIn(request.Headers.IfMatch.ToString());
        var change = write.Body.ToChange(clock.GetUtcNow()) with { SentFile = sentFile };
        var outcome = await grains
            .Consultation(id)
            .ChangeSubmission(command, write.Command.Expected, change, cancellation);
        return outcome.ToResult(SubmissionResponse.From, "full");
    }

    private static async Task<ApiResult<SubmissionResponse>> RecordOutcome(
        ConsultationId id,
        Write<OutcomeRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var command = write.Command with { Expected = null };
        var points = write.Body.Points.Select(it => it.ToPoint());
        var outcome = await grains
            .Consultation(id)
            .RecordOutcome(command, write.Command.Expected, [.. points], cancellation);
        return outcome.ToResult(SubmissionResponse.From, "full");
    }

    private static async Task<ApiResult<SubmissionResponse>> OfFile(
        FileHash sha256,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var found = await grains.ConsultationQueries.OfFile(sha256, cancellation);
        return found.Succeeded
            ? (await grains.Consultation(found.Value).Submission(caller, cancellation)).ToResult(
                SubmissionResponse.From
            )
            : found.Refusal.ToProblem();
    }

    private sealed record Export(ResponseFormat Format)
    {
        public async Task<FileResult> Give(
            ConsultationId id,
            Caller caller,
            IGrainFactory grains,
            CancellationToken cancellation
        ) => (await grains.Consultation(id).Export(caller.ForResponses(), Format, cancellation)).ToResult(id);
    }
}
