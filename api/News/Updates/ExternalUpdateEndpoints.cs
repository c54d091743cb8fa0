using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

internal sealed class ExternalUpdateEndpoints : IEndpoints
{
    private static readonly Problem invalidId = new(
        422,
        "update.external_id",
        "Use an `externalId` of 1 to 500 characters without control characters, such as the post's number."
    );

    public static ApiChapter Chapter { get; } =
        new("External updates", "Posts of your own website, mirrored as updates under your ids.");

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/external-updates").InChapter(Chapter);
        var posts = group.MapGroup("/{owner}").AddEndpointFilter(DecodeExternalIdArgument);
        posts.MapPut("/{externalId}", Put).WithOperation(ExternalUpdateOperations.Put);
        posts.MapMethods("/{externalId}", Endpoints.GetAndHeadMethods, Get).WithOperation(ExternalUpdateOperations.Get);
        posts.MapDelete("/{externalId}", Delete).WithOperation(ExternalUpdateOperations.Delete);
        group.MapMethods("/{owner}", Endpoints.GetAndHeadMethods, List).WithOperation(ExternalUpdateOperations.List);
    }

    private static async Task<ApiResult<UpdateResponse>> Put(
        OrganisationId owner,
        string externalId,
        Write<ExternalUpdateRequest> write,
        IGrainFactory grains,
        HttpContext http,
        CancellationToken cancellation
    )
    {
        if (!ExternalIdPath.IsValid(externalId))
        {
            return invalidId;
        }

        var post = write.Body.ToPost(owner, externalId) with
        {
            Conflicting = PictureFieldConflicts.FindConflictInRequest(write.Body, http),
        };
        if (post.Conflicting is null && PictureFieldConflicts.HasFirstPictureMismatch(write.Body))
        {
            return PictureFieldConflicts.FirstPictureMismatchProblem;
        }

        var update = await DeriveUpdateId(owner, externalId, grains, cancellation);
        var outcome = await grains.NewsImport(owner).MirrorPost(write.Command, update, post, cancellation);
        var result = outcome.ToResult(it => ResponseOf(it, externalId), UpdateResponse.Full);
        if (outcome.Value is { Result: MirrorResult.Created } created)
        {
            return result with { Location = $"/v1/updates/{created.Update.Id}" };
        }

        return result with
        {
            Status = StatusCodes.Status200OK,
        };
    }

    private static async Task<ApiResult<UpdateResponse>> Get(
        OrganisationId owner,
        string externalId,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var update = await DeriveUpdateId(owner, externalId, grains, cancellation);
        var outcome = await grains.NewsImport(owner).GetMirroredPost(caller, update, cancellation);
        return outcome.ToResult(it => ResponseOf(it, externalId));
    }

    private static async Task<ApiResult<NoContent>> Delete(
        OrganisationId owner,
        string externalId,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var ofErasedId = ErasedExternalId.Parse(externalId) is { } listed
            ? await grains.NewsImport(owner).GetDerivedId(listed, cancellation)
            : null;
        var update = ofErasedId ?? await DeriveUpdateId(owner, externalId, grains, cancellation);
        var outcome = await grains.NewsImport(owner).WithdrawMirroredPost(write.Command, update, cancellation);
        return outcome.ToResult(_ => NoContent.Instance);
    }

    private static async Task<ApiResult<ListResponse<ExternalUpdateSummaryResponse>>> List(
        OrganisationId owner,
        ExternalUpdateFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var page = filter.Page;
        var found = filter.HasErasedId
            ? await grains.ExternalUpdateQueries.ListWithErasedId(caller, owner, page.After, page.Fetch, cancellation)
            : await grains.ExternalUpdateQueries.List(caller, owner, page.After, page.Fetch, cancellation);
        return found.ToResult(allSummaries => page.ToListResponse(allSummaries, it => it.Id.Value, SummaryOf));
    }

    /// <summary>The external id is the second parameter of each handler.</summary>
    private static ValueTask<object?> DecodeExternalIdArgument(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        call.Arguments[1] = ExternalIdPath.ExternalIdInRawPath(call.HttpContext);
        return next(call);
    }

    private static async Task<UpdateId> DeriveUpdateId(
        OrganisationId owner,
        string externalId,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => new(await grains.ExternalIds.GetDerivedId("upd", owner, externalId, cancellation));

    private static UpdateResponse ResponseOf(ExternalUpdate external, string externalId) =>
        UpdateResponse.From(external.Update) with
        {
            State = StateWithDeletedAsWithdrawn(external.Update.State),
            ExternalId = externalId,
            Locked = external.IsLocked,
            Result = external.Result,
        };

    private static ExternalUpdateSummaryResponse SummaryOf(ExternalUpdateSummary summary) =>
        new(summary.ExternalId, summary.Id, StateWithDeletedAsWithdrawn(summary.State), summary.IsLocked);

    /// <summary>Only the desk knows deleted drafts.</summary>
    private static UpdateState StateWithDeletedAsWithdrawn(UpdateState state) =>
        state == UpdateState.Deleted ? UpdateState.Withdrawn : state;
}
