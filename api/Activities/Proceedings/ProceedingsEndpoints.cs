using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Callers;
using NetworkBackend.Proceedings;

namespace NetworkBackend.Api.Proceedings;

internal sealed class ProceedingsEndpoints : IEndpoints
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
        var group = routes.V1.MapGroup("/activities").Under(Chapter);
        group.MapMethods("/{id}/groupwork", Endpoints.Read, GroupWork).Is(ProceedingsOperations.ListGroupWork);
        group.MapMethods(Question, Endpoints.Read, GetQuestion).Is(ProceedingsOperations.GetQuestion);
        group.MapPut(Question, PutQuestion).Is(ProceedingsOperations.PutQuestion);
        group.MapMethods($"{Question}/versions", Endpoints.Read, QuestionVersions).Is(ProceedingsOperations.ListQuestionVersions);
        group.MapMethods(Question + OfVersion, Endpoints.Read, QuestionVersion).Is(ProceedingsOperations.GetQuestionVersion);
        group.MapPost($"{Question}/redactions", RedactQuestion).Is(ProceedingsOperations.RedactQuestion);
        group.MapMethods(Table, Endpoints.Read, GetTable).Is(ProceedingsOperations.GetTable);
        group.MapPut(Table, PutTable).Is(ProceedingsOperations.PutTable);
        group.MapMethods($"{Table}/versions", Endpoints.Read, TableVersions).Is(ProceedingsOperations.ListTableVersions);
        group.MapMethods(Table + OfVersion, Endpoints.Read, TableVersion).Is(ProceedingsOperations.GetTableVersion);
        group.MapPost($"{Table}/redactions", RedactTable).Is(ProceedingsOperations.RedactTable);
        group.MapMethods("/{id}/minutes", Endpoints.Read, GetMinutes).Is(ProceedingsOperations.GetMinutes);
        group.MapPut("/{id}/minutes", PutMinutes).Is(ProceedingsOperations.PutMinutes);
        group.MapMethods("/{id}/minutes/versions", Endpoints.Read, MinutesVersions).Is(ProceedingsOperations.ListMinutesVersions);
        group.MapMethods("/{id}/minutes" + OfVersion, Endpoints.Read, MinutesVersion).Is(ProceedingsOperations.GetMinutesVersion);
        group.MapPost("/{id}/minutes/redactions", RedactMinutes).Is(ProceedingsOperations.RedactMinutes);
        group.MapPost("/{id}/minutes/agree", Agree).Is(ProceedingsOperations.AgreeToMinutes);
        group.MapReports();
    }

    private static async Task<ApiResult<GroupWorkResponse>> GroupWork(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Proceedings(id).GroupWork(caller.ForActivities(), cancellation)).ToResult(GroupWorkResponse.From);

    private static async Task<ApiResult<QuestionResponse>> GetQuestion(
        ActivityId id,
        int question,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var part = PartId.OfQuestion(question);
        var outcome = await grains.Proceedings(id).Get(caller.ForActivities(), part, version: null, cancellation);
        return outcome.ToResult(QuestionResponse.From);
    }

    private static Task<ApiResult<QuestionResponse>> PutQuestion(
        ActivityId id,
        int question,
        Write<QuestionRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Put(write, id, PartId.OfQuestion(question), write.Body.ToText, QuestionResponse.From, grains, cancellation);

    private static Task<ApiResult<ListResponse<PartVersionResponse>>> QuestionVersions(
        ActivityId id,
        int question,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Versions(id, PartId.OfQuestion(question), page, caller, grains, cancellation);

    private static Task<ApiResult<PartResponse>> QuestionVersion(
        ActivityId id,
        int question,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Version(id, PartId.OfQuestion(question), version, caller, grains, cancellation);

    private static async Task<ApiResult<QuestionResponse>> RedactQuestion(
        ActivityId id,
        int question,
        Write<PartRedactRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var redaction = write.Body.ToRedaction(PartId.OfQuestion(question));
        var outcome = await grains.Proceedings(id).Redact(write.Command, redaction, cancellation);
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
        var outcome = await grains.Proceedings(id).Get(caller.ForActivities(), part, version: null, cancellation);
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
        Put(
            write,
            id,
            PartId.OfTable(question, table),
            () => write.Body.ToText(table),
            TableResponse.From,
            grains,
            cancellation
        );

    private static Task<ApiResult<ListResponse<PartVersionResponse>>> TableVersions(
        ActivityId id,
        int question,
        int table,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Versions(id, PartId.OfTable(question, table), page, caller, grains, cancellation);

    private static Task<ApiResult<PartResponse>> TableVersion(
        ActivityId id,
        int question,
        int table,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Version(id, PartId.OfTable(question, table), version, caller, grains, cancellation);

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
        var outcome = await grains.Proceedings(id).Redact(write.Command, redaction, cancellation);
        return outcome.ToResult(TableResponse.From);
    }

    private static async Task<ApiResult<MinutesResponse>> GetMinutes(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Proceedings(id).Minutes(caller.ForActivities(), cancellation)).ToResult(MinutesResponse.From);

    private static Task<ApiResult<PartResponse>> PutMinutes(
        ActivityId id,
        Write<MinutesRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Put(write, id, PartId.Minutes, write.Body.ToText, PartResponse.From, grains, cancellation);

    private static Task<ApiResult<ListResponse<PartVersionResponse>>> MinutesVersions(
        ActivityId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Versions(id, PartId.Minutes, page, caller, grains, cancellation);

    private static Task<ApiResult<PartResponse>> MinutesVersion(
        ActivityId id,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Version(id, PartId.Minutes, version, caller, grains, cancellation);

    private static async Task<ApiResult<PartResponse>> RedactMinutes(
        ActivityId id,
        Write<PartRedactRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var redaction = write.Body.ToRedaction(PartId.Minutes);
        var outcome = await grains.Proceedings(id).Redact(write.Command, redaction, cancellation);
        return outcome.ToResult(PartResponse.From);
    }

    private static async Task<ApiResult<MinutesResponse>> Agree(
        ActivityId id,
        Write<AgreementRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Proceedings(id).Agree(write.Command, write.Body.Hash, cancellation);
        return outcome.ToResult(MinutesResponse.From);
    }

    private static async Task<ApiResult<PartResponse>> Version(
        ActivityId id,
        PartId part,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Proceedings(id).Get(caller.ForActivities(), part, version, cancellation);
        return outcome.ToResult(PartResponse.From);
    }

    private static async Task<ApiResult<ListResponse<PartVersionResponse>>> Versions(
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
            .Proceedings(id)
            .Versions(caller.ForActivities(), part, after, page.Fetch, cancellation);
        return outcome.Succeeded
            ? page.Of(outcome.Value, it => it.Number.ToString(CultureInfo.InvariantCulture), PartVersionResponse.From)
            : outcome.Refusal.ToProblem();
    }

    /// <summary>The ETag of a text is its own version, independent of the other texts.</summary>
    private static async Task<ApiResult<TResponse>> Put<TBody, TResponse>(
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
        var outcome = await grains.Proceedings(id).Write(command, part, version, text(), cancellation);
        var answer = outcome.ToResult(view);
        if (!write.Creates)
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
