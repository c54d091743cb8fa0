using System.Globalization;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

/// <summary>The filter and page of a list of amendments.</summary>
internal sealed record AmendmentListFilter(AmendmentState? State, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<AmendmentListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(new AmendmentListFilter(query.ReadEnum<AmendmentState>("state"), query.ReadPaginationParameters()));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("state", "Only amendments in this state.", typeof(AmendmentState));
        builder.DocumentPaginationParameters();
    }
}

/// <summary>The versions of a section to compare.</summary>
internal sealed record DifferenceFilter(int? From, int? To, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<DifferenceFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var from = query.ReadInteger("from");
        var to = query.ReadInteger("to");
        return new(new DifferenceFilter(from, to, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "from",
            "The older version. Default: the version before `to`.",
            typeof(int)
        );
        builder.DocumentOptionalQueryParameter("to", "The newer version. Default: the latest.", typeof(int));
    }
}

internal static class DiscussionEndpoints
{
    // csharpier-ignore
    public static void MapDiscussion(this RouteGroupBuilder group)
    {
        group.MapMethods("/{id}/response/sections/{number:int:min(1)}/diff", Endpoints.GetAndHeadMethods, GetSectionDifference).WithOperation(ConsultationOperations.GetSectionDifference);
        group.MapMethods("/{id}/response/verdicts/{centre}/difference", Endpoints.GetAndHeadMethods, GetDifferenceSinceVerdict).WithOperation(ConsultationOperations.GetDifferenceSinceVerdict);
        group.MapPost("/{id}/response/sections/{number:int:min(1)}/amendments", ProposeAmendment).WithOperation(ConsultationOperations.ProposeAmendment);
        group.MapMethods("/{id}/response/amendments", Endpoints.GetAndHeadMethods, ListAmendments).WithOperation(ConsultationOperations.ListAmendments);
        group.MapMethods("/{id}/response/amendments/{number:int:min(1)}", Endpoints.GetAndHeadMethods, GetAmendment).WithOperation(ConsultationOperations.GetAmendment);
        group.MapPost("/{id}/response/amendments/{number:int:min(1)}/accept", AcceptAmendment).WithOperation(ConsultationOperations.AcceptAmendment);
        group.MapPost("/{id}/response/amendments/{number:int:min(1)}/accept-reworded", AcceptRewordedAmendment)
            .WithOperation(ConsultationOperations.AcceptRewordedAmendment);
        group.MapPost("/{id}/response/amendments/{number:int:min(1)}/renew", RenewAmendment).WithOperation(ConsultationOperations.RenewAmendment);
        group.MapPost("/{id}/response/amendments/{number:int:min(1)}/reject", RejectAmendment).WithOperation(ConsultationOperations.RejectAmendment);
        group.MapPost("/{id}/response/sections/{number:int:min(1)}/comments", AddComment).WithOperation(ConsultationOperations.WriteComment);
        group.MapMethods("/{id}/response/sections/{number:int:min(1)}/comments", Endpoints.GetAndHeadMethods, ListComments).WithOperation(ConsultationOperations.ListComments);
        group.MapPost("/{id}/response/comments/{number:int:min(1)}/resolve", ResolveThread).WithOperation(ConsultationOperations.ResolveThread);
    }

    private static async Task<ApiResult<DifferenceResponse>> GetSectionDifference(
        ConsultationId id,
        int number,
        DifferenceFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Consultation(id)
            .GetSectionDifference(caller, number, filter.From, filter.To, cancellation);
        return outcome.ToResult(it => new DifferenceResponse(it.From, it.To, [.. it.Runs.Select(RunResponse.From)]));
    }

    private static async Task<ApiResult<SinceVerdictResponse>> GetDifferenceSinceVerdict(
        ConsultationId id,
        OrganisationId centre,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).ListDifferencesSinceVerdict(caller, centre, cancellation);
        return outcome.ToResult(sections => new SinceVerdictResponse([
            .. sections.Select(SectionDifferenceResponse.From),
        ]));
    }

    private static async Task<ApiResult<AmendmentShownResponse>> ProposeAmendment(
        ConsultationId id,
        int number,
        Write<AmendmentRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        ToCreatedResult(
            id,
            await grains
                .Consultation(id)
                .ProposeAmendment(write.Command, number, write.Body.ToAmendment(), cancellation)
        );

    private static async Task<ApiResult<AmendmentShownResponse>> RenewAmendment(
        ConsultationId id,
        int number,
        Write<RenewAmendmentRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        ToCreatedResult(
            id,
            await grains.Consultation(id).RenewAmendment(write.Command, number, write.Body.BasedOn, cancellation)
        );

    private static ApiResult<AmendmentShownResponse> ToCreatedResult(
        ConsultationId id,
        Outcome<AmendmentWithDiff> proposed
    )
    {
        var answer = proposed.ToResult(AmendmentShownResponse.From);
        return answer with
        {
            Status = StatusCodes.Status201Created,
            Location = answer.Value is { Amendment.Id: var made }
                ? string.Create(CultureInfo.InvariantCulture, $"/v1/consultations/{id}/response/amendments/{made}")
                : null,
        };
    }

    private static async Task<ApiResult<ListResponse<AmendmentResponse>>> ListAmendments(
        ConsultationId id,
        AmendmentListFilter filter,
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
            .ListAmendments(caller, filter.State, after, filter.Page.Fetch, cancellation);
        return outcome.Succeeded
            ? filter.Page.ToListResponse(
                outcome.Value,
                it => it.Id.ToString(CultureInfo.InvariantCulture),
                AmendmentResponse.Of
            )
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<AmendmentShownResponse>> GetAmendment(
        ConsultationId id,
        int number,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Consultation(id).GetAmendment(caller, number, cancellation)).ToResult(
            AmendmentShownResponse.From
        );

    private static async Task<ApiResult<AmendmentShownResponse>> AcceptAmendment(
        ConsultationId id,
        int number,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Consultation(id)
            .AcceptAmendment(
                write.Command,
                new AmendmentAcceptance(number, BasedOn: null, Text: null, Confirmed: []),
                cancellation
            );
        return outcome.ToResult(AmendmentShownResponse.From);
    }

    private static async Task<ApiResult<AmendmentShownResponse>> AcceptRewordedAmendment(
        ConsultationId id,
        int number,
        Write<RewordedAmendmentRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        AmendmentAcceptance acceptance = new(number, write.Body.BasedOn, write.Body.Text, Confirmed: []);
        var outcome = await grains.Consultation(id).AcceptAmendment(write.Command, acceptance, cancellation);
        return outcome.ToResult(AmendmentShownResponse.From);
    }

    private static async Task<ApiResult<AmendmentShownResponse>> RejectAmendment(
        ConsultationId id,
        int number,
        Write<ReasonRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Consultation(id)
            .RejectAmendment(write.Command, number, write.Body.Reason, cancellation);
        return outcome.ToResult(AmendmentShownResponse.From);
    }

    private static async Task<ApiResult<CommentResponse>> AddComment(
        ConsultationId id,
        int number,
        Write<CommentRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Consultation(id)
            .AddComment(write.Command, write.Body.ToComment(number), cancellation);
        return outcome.ToResult(CommentResponse.From) with { Status = StatusCodes.Status201Created };
    }

    private static async Task<ApiResult<ListResponse<CommentResponse>>> ListComments(
        ConsultationId id,
        int number,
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

        var outcome = await grains.Consultation(id).ListComments(caller, number, after, page.Fetch, cancellation);
        return outcome.Succeeded
            ? page.ToListResponse(
                outcome.Value,
                it => it.Id.ToString(CultureInfo.InvariantCulture),
                CommentResponse.From
            )
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<CommentResponse>> ResolveThread(
        ConsultationId id,
        int number,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).ResolveThread(write.Command, number, cancellation);
        return outcome.ToResult(CommentResponse.From);
    }
}
