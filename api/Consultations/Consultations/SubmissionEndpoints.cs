using System.Globalization;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

internal sealed class SubmissionEndpoints : IEndpoints
{
    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/consultations").InChapter(ConsultationEndpoints.Chapter);
        group.MapMethods("/{id}/response/findings", Endpoints.GetAndHeadMethods, ListPersonalDataFindings).WithOperation(ConsultationOperations.ListFindings);
        group.MapPost("/{id}/response/findings/{finding}/confirm", ConfirmPersonalDataFinding).WithOperation(ConsultationOperations.ConfirmFinding);
        group.MapMethods("/{id}/response/export.md", Endpoints.GetAndHeadMethods, new Export(ResponseFormat.Markdown).Download)
            .WithOperation(ConsultationOperations.ExportMarkdown)
            .ProducesFile(DocumentMediaTypes.Markdown);
        group.MapMethods("/{id}/response/export.html", Endpoints.GetAndHeadMethods, new Export(ResponseFormat.Html).Download)
            .WithOperation(ConsultationOperations.ExportHtml)
            .ProducesFile(DocumentMediaTypes.Html);
        group.MapMethods("/{id}/response/export.docx", Endpoints.GetAndHeadMethods, new Export(ResponseFormat.Docx).Download)
            .WithOperation(ConsultationOperations.ExportDocx)
            .ProducesFile(DocumentMediaTypes.Docx);
        group.MapPost("/{id}/response/submit", Submit).WithOperation(ConsultationOperations.SubmitResponse);
        group.MapMethods("/{id}/submission", Endpoints.GetAndHeadMethods, GetSubmission).WithOperation(ConsultationOperations.GetSubmission);
        group.MapPatch("/{id}/submission", ChangeSubmission).WithOperation(ConsultationOperations.ChangeSubmission);
        group.MapMethods("/{id}/submission/file", Endpoints.GetAndHeadMethods, GetSubmittedFile).WithOperation(ConsultationOperations.GetSubmittedFile)
            .ProducesFile(DocumentMediaTypes.Docx, DocumentMediaTypes.Html, DocumentMediaTypes.Markdown);
        group.MapPut("/{id}/submission/outcome", RecordOutcome).WithOperation(ConsultationOperations.RecordOutcome);
        routes.V1.MapGroup("/submissions").InChapter(ConsultationEndpoints.Chapter)
            .MapMethods("/{sha256}", Endpoints.GetAndHeadMethods, FindByFileHash).WithOperation(ConsultationOperations.FindSubmission);
    }

    private static async Task<ApiResult<ListResponse<FindingResponse>>> ListPersonalDataFindings(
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
            .ListPersonalDataFindings(caller, filter.Confirmed, after, filter.Page.Fetch, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        return filter.Page.ToListResponse(
            outcome.Value,
            it => it.Number.ToString(CultureInfo.InvariantCulture),
            FindingResponse.From
        );
    }

    private static async Task<ApiResult<FindingResponse>> ConfirmPersonalDataFinding(
        ConsultationId id,
        FindingId finding,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).ApproveFindingForPublication(write.Command, finding, cancellation);
        return outcome.ToResult(FindingResponse.From);
    }

    private static async Task<ApiResult<SubmissionResponse>> Submit(
        ConsultationId id,
        Write<SubmissionRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Consultation(id)
            .SubmitResponse(write.Command, write.Body.ToSubmission(), cancellation);
        var result = await ToResultWithText(outcome, grains, cancellation);
        return result with { Status = StatusCodes.Status201Created, Location = $"/v1/consultations/{id}/submission" };
    }

    private static async Task<ApiResult<SubmissionResponse>> GetSubmission(
        ConsultationId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).GetSubmission(caller, cancellation);
        return await ToResultWithText(outcome, grains, cancellation);
    }

    private static async Task<FileResult> GetSubmittedFile(
        ConsultationId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Consultation(id).GetSubmittedFile(caller, cancellation)).ToFileOrProblemResult(id);

    private static async Task<ApiResult<SubmissionResponse>> ChangeSubmission(
        ConsultationId id,
        Write<SubmissionPatch> write,
        HttpRequest request,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var command = write.Command with { Expected = null };
        var sentFile = SubmissionTag.FileHashFromIfMatch(request.Headers.IfMatch.ToString());
        var change = write.Body.ToChange(clock.GetUtcNow()) with { SentFile = sentFile };
        var outcome = await grains
            .Consultation(id)
            .ChangeSubmission(command, write.Command.Expected, change, cancellation);
        return await ToResultWithText(outcome, grains, cancellation, "full");
    }

    private static async Task<ApiResult<SubmissionResponse>> RecordOutcome(
        ConsultationId id,
        Write<OutcomeRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var command = write.Command with { Expected = null };
        var change = SubmissionChange.OfOutcome([.. write.Body.Points.Select(it => it.ToPoint())]);
        var outcome = await grains
            .Consultation(id)
            .ChangeSubmission(command, write.Command.Expected, change, cancellation);
        return await ToResultWithText(outcome, grains, cancellation, "full");
    }

    private static async Task<ApiResult<SubmissionResponse>> FindByFileHash(
        FileHash sha256,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var found = await grains.ConsultationQueries.GetIdBySubmittedFile(sha256, cancellation);
        return found.Succeeded
            ? await GetSubmission(found.Value, caller, grains, cancellation)
            : found.Refusal.ToProblem();
    }

    private static async Task<ApiResult<SubmissionResponse>> ToResultWithText(
        Outcomes.Outcome<SubmissionView> outcome,
        IGrainFactory grains,
        CancellationToken cancellation,
        string? variant = null
    )
    {
        var text = outcome.Succeeded
            ? await grains.Consultation(outcome.Value.Consultation).GetSubmittedText(cancellation)
            : null;
        return outcome.ToResult(it => SubmissionResponse.From(it) with { Text = text?.Value }, variant);
    }

    private sealed record Export(ResponseFormat Format)
    {
        public async Task<FileResult> Download(
            ConsultationId id,
            Caller caller,
            IGrainFactory grains,
            CancellationToken cancellation
        ) =>
            (
                await grains
                    .Consultation(id)
                    .GetResponseFile(caller.PublicIfLackingResponseScope(), Format, cancellation)
            ).ToFileOrProblemResult(id);
    }
}
