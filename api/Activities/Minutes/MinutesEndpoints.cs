using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Minutes;

namespace NetworkBackend.Api.Minutes;

internal sealed class MinutesEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Proceedings",
            "Written results of an activity: group work by question and table, and minutes that participants approve."
        );

    private const string Question = "/{id}/groupwork/{question:int:range(1,200)}";
    private const string Table = Question + "/tables/{table:int:range(1,200)}";
    private const string OfVersion = "/versions/{version:int:min(1)}";

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/activities").InChapter(Chapter);
        group.MapMethods("/{id}/groupwork", Endpoints.GetAndHeadMethods, GetGroupWork).WithOperation(MinutesOperations.ListGroupWork);
        group.MapMethods(Question, Endpoints.GetAndHeadMethods, GetQuestion).WithOperation(MinutesOperations.GetQuestion);
        group.MapPut(Question, PutQuestion).WithOperation(MinutesOperations.PutQuestion);
        group.MapMethods($"{Question}/versions", Endpoints.GetAndHeadMethods, ListQuestionVersions).WithOperation(MinutesOperations.ListQuestionVersions);
        group.MapMethods(Question + OfVersion, Endpoints.GetAndHeadMethods, GetQuestionVersion).WithOperation(MinutesOperations.GetQuestionVersion);
        group.MapPost($"{Question}/redactions", RedactQuestion).WithOperation(MinutesOperations.RedactQuestion);
        group.MapMethods(Table, Endpoints.GetAndHeadMethods, GetTable).WithOperation(MinutesOperations.GetTable);
        group.MapPut(Table, PutTable).WithOperation(MinutesOperations.PutTable);
        group.MapMethods($"{Table}/versions", Endpoints.GetAndHeadMethods, ListTableVersions).WithOperation(MinutesOperations.ListTableVersions);
        group.MapMethods(Table + OfVersion, Endpoints.GetAndHeadMethods, GetTableVersion).WithOperation(MinutesOperations.GetTableVersion);
        group.MapPost($"{Table}/redactions", RedactTable).WithOperation(MinutesOperations.RedactTable);
        group.MapMethods("/{id}/minutes", Endpoints.GetAndHeadMethods, GetMinutes).WithOperation(MinutesOperations.GetMinutes);
        group.MapPut("/{id}/minutes", PutMinutes).WithOperation(MinutesOperations.PutMinutes);
        group.MapMethods("/{id}/minutes/versions", Endpoints.GetAndHeadMethods, ListMinutesVersions).WithOperation(MinutesOperations.ListMinutesVersions);
        group.MapMethods("/{id}/minutes" + OfVersion, Endpoints.GetAndHeadMethods, GetMinutesVersion).WithOperation(MinutesOperations.GetMinutesVersion);
        group.MapPost("/{id}/minutes/redactions", RedactMinutes).WithOperation(MinutesOperations.RedactMinutes);
        group.MapPost("/{id}/minutes/agree", AgreeToMinutes).WithOperation(MinutesOperations.AgreeToMinutes);
        group.MapMethods("/{id}/findings", Endpoints.GetAndHeadMethods, ListFindings).WithOperation(MinutesOperations.ListReportFindings);
        group.MapReports();
    }

    private static async Task<ApiResult<GroupWorkResponse>> GetGroupWork(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Minutes(id).ListGroupWork(caller.PublicIfLackingActivityScope(), cancellation)).ToResult(
            GroupWorkResponse.From
        );

    private static async Task<ApiResult<ReportFindingsResponse>> ListFindings(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Minutes(id).ListFindings(caller.PublicIfLackingActivityScope(), cancellation);
        return outcome.ToResult(ReportFindingsResponse.From);
    }

    private static async Task<ApiResult<QuestionResponse>> GetQuestion(
        ActivityId id,
        int question,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var part = PartId.OfQuestion(question);
        var outcome = await grains
            .Minutes(id)
            .GetPart(caller.PublicIfLackingActivityScope(), part, version: null, cancellation);
        return outcome.ToResult(QuestionResponse.From);
    }

    private static Task<ApiResult<QuestionResponse>> PutQuestion(
        ActivityId id,
        int question,
        Write<QuestionRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        PutPart(write, id, PartId.OfQuestion(question), write.Body.ToText, QuestionResponse.From, grains, cancellation);

    private static Task<ApiResult<ListResponse<PartVersionResponse>>> ListQuestionVersions(
        ActivityId id,
        int question,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ListPartVersions(id, PartId.OfQuestion(question), page, caller, grains, cancellation);

    private static Task<ApiResult<PartResponse>> GetQuestionVersion(
        ActivityId id,
        int question,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => GetPartVersion(id, PartId.OfQuestion(question), version, caller, grains, cancellation);

    private static async Task<ApiResult<QuestionResponse>> RedactQuestion(
        ActivityId id,
        int question,
        Write<PartRedactRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var redaction = write.Body.ToRedaction(PartId.OfQuestion(question));
        var outcome = await grains.Minutes(id).RedactPart(write.Command, redaction, cancellation);
        return outcome.ToResult(QuestionResponse.From);
    }

    private static async Task<ApiResult<TableResponse>> GetTable(
        ActivityId id,
        int question,
        int table,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var part = PartId.OfTable(question, table);
        var outcome = await grains
            .Minutes(id)
            .GetPart(caller.PublicIfLackingActivityScope(), part, version: null, cancellation);
        return outcome.ToResult(TableResponse.From);
    }

    private static Task<ApiResult<TableResponse>> PutTable(
        ActivityId id,
        int question,
        int table,
        Write<TableRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        PutPart(
            write,
            id,
            PartId.OfTable(question, table),
            () => write.Body.ToText(table),
            TableResponse.From,
            grains,
            cancellation
        );

    private static Task<ApiResult<ListResponse<PartVersionResponse>>> ListTableVersions(
        ActivityId id,
        int question,
        int table,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ListPartVersions(id, PartId.OfTable(question, table), page, caller, grains, cancellation);

    private static Task<ApiResult<PartResponse>> GetTableVersion(
        ActivityId id,
        int question,
        int table,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => GetPartVersion(id, PartId.OfTable(question, table), version, caller, grains, cancellation);

    private static async Task<ApiResult<TableResponse>> RedactTable(
        ActivityId id,
        int question,
        int table,
        Write<PartRedactRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var redaction = write.Body.ToRedaction(PartId.OfTable(question, table));
        var outcome = await grains.Minutes(id).RedactPart(write.Command, redaction, cancellation);
        return outcome.ToResult(TableResponse.From);
    }

    private static async Task<ApiResult<MinutesResponse>> GetMinutes(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Minutes(id).GetMinutes(caller.PublicIfLackingActivityScope(), cancellation)).ToResult(
            MinutesResponse.From
        );

    private static Task<ApiResult<PartResponse>> PutMinutes(
        ActivityId id,
        Write<MinutesRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => PutPart(write, id, PartId.Minutes, write.Body.ToText, PartResponse.From, grains, cancellation);

    private static Task<ApiResult<ListResponse<PartVersionResponse>>> ListMinutesVersions(
        ActivityId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => ListPartVersions(id, PartId.Minutes, page, caller, grains, cancellation);

    private static Task<ApiResult<PartResponse>> GetMinutesVersion(
        ActivityId id,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => GetPartVersion(id, PartId.Minutes, version, caller, grains, cancellation);

    private static async Task<ApiResult<PartResponse>> RedactMinutes(
        ActivityId id,
        Write<PartRedactRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var redaction = write.Body.ToRedaction(PartId.Minutes);
        var outcome = await grains.Minutes(id).RedactPart(write.Command, redaction, cancellation);
        return outcome.ToResult(PartResponse.From);
    }

    private static async Task<ApiResult<MinutesResponse>> AgreeToMinutes(
        ActivityId id,
        Write<AgreementRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Minutes(id).ApproveMinutes(write.Command, write.Body.Hash, cancellation);
        return outcome.ToResult(MinutesResponse.From);
    }

    private static async Task<ApiResult<PartResponse>> GetPartVersion(
        ActivityId id,
        PartId part,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Minutes(id)
            .GetPart(caller.PublicIfLackingActivityScope(), part, version, cancellation);
        return outcome.ToResult(PartResponse.From);
    }

    private static async Task<ApiResult<ListResponse<PartVersionResponse>>> ListPartVersions(
        ActivityId id,
        PartId part,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (page.AfterNumber is not { } after)
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains
            .Minutes(id)
            .ListPartVersions(caller.PublicIfLackingActivityScope(), part, after, page.Fetch, cancellation);
        return outcome.Succeeded
            ? page.ToListResponse(
                outcome.Value,
                it => it.Number.ToString(CultureInfo.InvariantCulture),
                PartVersionResponse.From
            )
            : outcome.Refusal.ToProblem();
    }

    /// <summary>The ETag of a text is its own version, independent of the other texts.</summary>
    private static async Task<ApiResult<TResponse>> PutPart<TBody, TResponse>(
        Write<TBody> write,
        ActivityId id,
        PartId part,
        Func<PartText> text,
        Func<PartView, TResponse> view,
        IGrainFactory grains,
        CancellationToken cancellation
    )
        where TBody : class
        where TResponse : class
    {
        if (write.Command.Expected is not { } basedOn)
        {
            return GatewayProblems.PreconditionOrCreate; // If-Match: * could overwrite text that the caller has not read
        }

        var command = write.Command with { Expected = null };
        var version = (int)Math.Min(basedOn, int.MaxValue);
        var outcome = await grains.Minutes(id).WritePart(command, part, version, text(), cancellation);
        var answer = outcome.ToResult(view);
        if (!write.IsCreateOnly)
        {
            return answer;
        }

        return answer with
        {
            Status = StatusCodes.Status201Created,
            Location = $"/v1/activities/{id}/{part}",
        };
    }
}
