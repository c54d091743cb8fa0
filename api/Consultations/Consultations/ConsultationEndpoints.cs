using System.Globalization;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

internal sealed class ConsultationEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Consultations", "Public consultations, and the joint responses that centres write, sign and submit.");

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<ConsultationView>(7, ConsultationView.Changes, ConsultationResponse.From);

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/consultations").InChapter(Chapter);
        group.MapPost("", RegisterConsultation).WithOperation(ConsultationOperations.DiscoverConsultation);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(ConsultationOperations.ListConsultations);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(ConsultationOperations.GetConsultation);
        group.MapPatch("/{id}", Change).WithOperation(ConsultationOperations.ChangeConsultation);
        group.MapPost("/{id}/open", Open).WithOperation(ConsultationOperations.OpenConsultation);
        group.MapPost("/{id}/close", Close).WithOperation(ConsultationOperations.CloseConsultation);
        group.MapPost("/{id}/centres/{centre}/decline", DeclineToRespond).WithOperation(ConsultationOperations.DeclineConsultation);
        group.MapPost("/{id}/centres/{centre}/reconsider", TakeBackDecline).WithOperation(ConsultationOperations.ReconsiderConsultation);
        group.MapPost("/{id}/response", BeginResponse).WithOperation(ConsultationOperations.BeginResponse);
        group.MapMethods("/{id}/response", Endpoints.GetAndHeadMethods, GetResponse).WithOperation(ConsultationOperations.GetResponse);
        group.MapMethods("/{id}/response/sections/{number:int:min(1)}", Endpoints.GetAndHeadMethods, GetSection).WithOperation(ConsultationOperations.GetSection);
        group.MapPut("/{id}/response/sections/{number:int:min(1)}", WriteSection).WithOperation(ConsultationOperations.PutSection);
        group.MapDelete("/{id}/response/sections/{number:int:min(1)}", DeleteSection).WithOperation(ConsultationOperations.DeleteSection);
        group.MapPost("/{id}/response/sections/{number:int:min(1)}/move", MoveSection).WithOperation(ConsultationOperations.MoveSection);
        group.MapMethods("/{id}/response/sections/{number:int:min(1)}/versions", Endpoints.GetAndHeadMethods, ListSectionVersions).WithOperation(ConsultationOperations.ListSectionVersions);
        group.MapMethods("/{id}/response/sections/{number:int:min(1)}/versions/{version:int:min(1)}", Endpoints.GetAndHeadMethods, GetSectionVersion)
            .WithOperation(ConsultationOperations.GetSectionVersion);
        group.MapPost("/{id}/response/signing", BeginSigning).WithOperation(ConsultationOperations.BeginSigning);
        group.MapPost("/{id}/response/reopen", ReopenResponse).WithOperation(ConsultationOperations.ReopenResponse);
        group.MapPost("/{id}/response/abandon", AbandonResponse).WithOperation(ConsultationOperations.AbandonResponse);
        group.MapPut("/{id}/response/verdicts/{centre}", RecordVerdict).WithOperation(ConsultationOperations.PutVerdict);
        group.MapPost("/{id}/response/redactions", RedactResponse).WithOperation(ConsultationOperations.RedactResponse);
        group.MapDiscussion();
    }

    private static async Task<ApiResult<ConsultationResponse>> RegisterConsultation(
        Write<ConsultationRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var id = write.DeriveId<ConsultationId>("con");
        var outcome = await grains.Consultation(id).Create(write.Command, write.Body.ToConsultation(), cancellation);
        return outcome.ToResult(ConsultationResponse.From) with
        {
            Status = StatusCodes.Status201Created,
            Location = $"/v1/consultations/{id}",
        };
    }

    private static async Task<ApiResult<ListResponse<ConsultationResponse>>> List(
        ConsultationListFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (filter is not { Url: null, Reference: null })
        {
            var same = await grains.ConsultationQueries.ListDuplicates(filter.Url, filter.Reference, cancellation);
            return filter.Page.ToListResponse(
                filter.FilterAndPage(same),
                ConsultationListFilter.CursorKeyOf,
                ConsultationResponse.From
            );
        }

        var selected = await grains.ConsultationQueries.ListBySelection(
            caller.PublicIfLackingResponseScope(),
            filter.State,
            filter.Selection,
            filter.Before,
            filter.Page.Fetch,
            cancellation
        );
        return filter.Page.ToListResponse(selected, ConsultationListFilter.CursorKeyOf, ConsultationResponse.From);
    }

    private static async Task<ApiResult<ConsultationResponse>> Get(
        ConsultationId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Consultation(id).Get(caller.PublicIfLackingResponseScope(), cancellation)).ToResult(
            ConsultationResponse.From
        );

    private static async Task<ApiResult<ConsultationResponse>> Change(
        ConsultationId id,
        Write<ConsultationPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var command = write.Command with { Expected = null };
        var change = write.Body.ToChange();
        var outcome = await grains.Consultation(id).Edit(command, write.Command.Expected, change, cancellation);
        return outcome.ToResult(ConsultationResponse.From);
    }

    private static async Task<ApiResult<ConsultationResponse>> Open(
        ConsultationId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Consultation(id).Open(write.Command, cancellation)).ToResult(ConsultationResponse.From);

    private static async Task<ApiResult<ConsultationResponse>> Close(
        ConsultationId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Consultation(id).Close(write.Command, cancellation)).ToResult(ConsultationResponse.From);

    private static async Task<ApiResult<ConsultationResponse>> DeclineToRespond(
        ConsultationId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).DeclineToRespond(write.Command, centre, cancellation);
        return outcome.ToResult(ConsultationResponse.From);
    }

    private static async Task<ApiResult<ConsultationResponse>> TakeBackDecline(
        ConsultationId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).WithdrawDecline(write.Command, centre, cancellation);
        return outcome.ToResult(ConsultationResponse.From);
    }

    private static async Task<ApiResult<JointResponseResponse>> BeginResponse(
        ConsultationId id,
        Write<ResponseRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).BeginResponse(write.Command, write.Body.ToResponse(), cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By)) with
        {
            Status = StatusCodes.Status201Created,
            Location = $"/v1/consultations/{id}/response",
        };
    }

    private static async Task<ApiResult<JointResponseResponse>> GetResponse(
        ConsultationId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Consultation(id).GetResponse(caller, cancellation)).ToResult(
            JointResponseResponse.ConverterFor(caller)
        );

    private static async Task<ApiResult<SectionResponse>> GetSection(
        ConsultationId id,
        int number,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Consultation(id).GetSection(caller, number, cancellation)).ToResult(SectionResponse.From);

    /// <summary>The ETag of a section is its own version, independent of the rest of the response.</summary>
    private static async Task<ApiResult<SectionResponse>> WriteSection(
        ConsultationId id,
        int number,
        Write<SectionRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (write.Command.Expected is not { } basedOn)
        {
            return GatewayProblems.PreconditionOrCreate; // If-Match: * could overwrite text that the caller has not read
        }

        var command = write.Command with { Expected = null };
        var version = (int)Math.Min(basedOn, int.MaxValue);
        var outcome = await grains
            .Consultation(id)
            .WriteSection(command, number, version, write.Body.ToText(), cancellation);
        var answer = outcome.ToResult(SectionResponse.From);
        if (!write.IsCreateOnly)
        {
            return answer;
        }

        var location = string.Create(
            CultureInfo.InvariantCulture,
            $"/v1/consultations/{id}/response/sections/{number}"
        );
        return answer with { Status = StatusCodes.Status201Created, Location = location };
    }

    private static async Task<ApiResult<JointResponseResponse>> MoveSection(
        ConsultationId id,
        int number,
        Write<MoveRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).MoveSection(write.Command, number, write.Body.Before, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<JointResponseResponse>> DeleteSection(
        ConsultationId id,
        int number,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).DeleteSection(write.Command, number, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<ListResponse<SectionVersionResponse>>> ListSectionVersions(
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

        var outcome = await grains
            .Consultation(id)
            .ListSectionVersions(caller, number, after, page.Fetch, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        return page.ToListResponse(
            outcome.Value,
            version => version.Number.ToString(CultureInfo.InvariantCulture),
            SectionVersionResponse.From
        );
    }

    private static async Task<ApiResult<SectionResponse>> GetSectionVersion(
        ConsultationId id,
        int number,
        int version,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Consultation(id).GetSectionAtVersion(caller, number, version, cancellation)).ToResult(
            SectionResponse.From
        );

    private static async Task<ApiResult<JointResponseResponse>> BeginSigning(
        ConsultationId id,
        RequireReview _,
        SigningReplyDate replyBy,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        SigningRequest request = new(Confirmed: []) { ReplyBy = replyBy.Day };
        var outcome = await grains.Consultation(id).RequestSignatures(write.Command, request, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<JointResponseResponse>> ReopenResponse(
        ConsultationId id,
        Write<ReasonRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).ReturnToDrafting(write.Command, write.Body.Reason, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<JointResponseResponse>> AbandonResponse(
        ConsultationId id,
        Write<ReasonRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).AbandonResponse(write.Command, write.Body.Reason, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<JointResponseResponse>> RecordVerdict(
        ConsultationId id,
        OrganisationId centre,
        Write<VerdictRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Consultation(id)
            .GiveVerdict(write.Command, centre, write.Body.ToVerdict(), cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<JointResponseResponse>> RedactResponse(
        ConsultationId id,
        Write<ResponseRedactRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Consultation(id)
            .RedactResponse(write.Command, write.Body.ToRedaction(), cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }
}
