using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Offerings;

namespace NetworkBackend.Api.Agendas.Reconciling;

internal sealed class ExternalProgrammeEndpoints : IEndpoints
{
    private static readonly Problem invalidId = new(
        422,
        "programme.external_id",
        "Use an `externalId` of 1 to 500 characters without control characters, such as the item's number."
    );

    private static readonly WantedOffering endedOffering = new() { State = WantedState.Ended };
    private static readonly WantedActivity endedActivity = new() { State = WantedState.Ended };

    public static ApiChapter Chapter { get; } =
        new("External programme", "Offerings and activities of your own system, kept up to date under your ids.");

    public static void Map(ApiRoutes routes)
    {
        var offerings = routes.V1.MapGroup("/external-offerings/{owner}").InChapter(Chapter);
        offerings.MapPut("/{externalId}", PutOffering).WithOperation(ExternalProgrammeOperations.PutOffering);
        offerings.MapDelete("/{externalId}", DeleteOffering).WithOperation(ExternalProgrammeOperations.DeleteOffering);
        offerings
            .MapMethods("", Endpoints.GetAndHeadMethods, ListOfferings)
            .WithOperation(ExternalProgrammeOperations.ListOfferings);

        var activities = routes.V1.MapGroup("/external-activities/{owner}").InChapter(Chapter);
        activities.MapPut("/{externalId}", PutActivity).WithOperation(ExternalProgrammeOperations.PutActivity);
        activities.MapDelete("/{externalId}", DeleteActivity).WithOperation(ExternalProgrammeOperations.DeleteActivity);
        activities
            .MapMethods("", Endpoints.GetAndHeadMethods, ListActivities)
            .WithOperation(ExternalProgrammeOperations.ListActivities);
    }

    private static Task<ApiResult<ExternalItemResponse>> PutOffering(
        OrganisationId owner,
        string externalId,
        Write<ExternalOfferingRequest> write,
        IGrainFactory grains,
        HttpContext http
    ) =>
        Put(
            KeyOf(http, write.DeriveId<OfferingId>("off").Value, write.Body.Adopt?.Value),
            write.Body.Check(),
            key =>
                grains
                    .ExternalProgramme(owner)
                    .SyncOffering(write.Command, key, write.Body.ToWanted(), http.RequestAborted),
            "/v1/offerings"
        );

    private static Task<ApiResult<ExternalItemResponse>> PutActivity(
        OrganisationId owner,
        string externalId,
        Write<ExternalActivityRequest> write,
        IGrainFactory grains,
        HttpContext http
    ) =>
        Put(
            KeyOf(http, write.DeriveId<ActivityId>("act").Value, write.Body.Adopt?.Value),
            write.Body.Check(),
            key =>
                grains
                    .ExternalProgramme(owner)
                    .SyncActivity(write.Command, key, write.Body.ToWanted(), http.RequestAborted),
            "/v1/activities"
        );

    private static Task<ApiResult<NoContent>> DeleteOffering(
        OrganisationId owner,
        string externalId,
        Write<Nothing> write,
        IGrainFactory grains,
        HttpContext http
    ) =>
        Delete(KeyOf(http, write.DeriveId<OfferingId>("off").Value, adoptedId: null), key =>
            grains.ExternalProgramme(owner).SyncOffering(write.Command, key, endedOffering, http.RequestAborted)
        );

    private static Task<ApiResult<NoContent>> DeleteActivity(
        OrganisationId owner,
        string externalId,
        Write<Nothing> write,
        IGrainFactory grains,
        HttpContext http
    ) =>
        Delete(KeyOf(http, write.DeriveId<ActivityId>("act").Value, adoptedId: null), key =>
            grains.ExternalProgramme(owner).SyncActivity(write.Command, key, endedActivity, http.RequestAborted)
        );

    private static Task<ApiResult<ListResponse<ExternalItemSummaryResponse>>> ListOfferings(
        OrganisationId owner,
        ExternalItemFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => List(grains.ExternalProgramme(owner), caller, filter, ofActivities: false, cancellation);

    private static Task<ApiResult<ListResponse<ExternalItemSummaryResponse>>> ListActivities(
        OrganisationId owner,
        ExternalItemFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => List(grains.ExternalProgramme(owner), caller, filter, ofActivities: true, cancellation);

    private static async Task<ApiResult<ExternalItemResponse>> Put(
        ExternalItemKey key,
        Problem? problemWithBody,
        Func<ExternalItemKey, Task<Outcome<ExternalItemResult>>> send,
        string collection
    )
    {
        if ((CheckExternalId(key) ?? problemWithBody) is { } problem)
        {
            return problem;
        }

        var outcome = await send(key);
        var result = ToResult(outcome, key, collection);
        return result with { Problem = result.Problem.WithFieldNamedByRefusal(outcome.Refusal) };
    }

    private static async Task<ApiResult<NoContent>> Delete(
        ExternalItemKey key,
        Func<ExternalItemKey, Task<Outcome<ExternalItemResult>>> end
    )
    {
        if (CheckExternalId(key) is { } problem)
        {
            return problem;
        }

        var outcome = await end(key);
        return outcome.ToResult(_ => NoContent.Instance);
    }

    private static async Task<ApiResult<ListResponse<ExternalItemSummaryResponse>>> List(
        IExternalProgrammeGrain programme,
        Caller caller,
        ExternalItemFilter filter,
        bool ofActivities,
        CancellationToken cancellation
    )
    {
        var found = await programme.List(caller, filter.ToQuery(ofActivities), cancellation);
        return found.ToResult(items => filter.Page.ToListResponse(items, it => it.Id, ExternalItemSummaryResponse.Of));
    }

    private static ExternalItemKey KeyOf(HttpContext http, string newId, string? adoptedId) =>
        new(ExternalIdPath.ExternalIdInRawPath(http), newId, adoptedId);

    private static Problem? CheckExternalId(ExternalItemKey key) =>
        ExternalIdPath.IsValid(key.ExternalId) ? null : invalidId;

    private static ApiResult<ExternalItemResponse> ToResult(
        Outcome<ExternalItemResult> outcome,
        ExternalItemKey key,
        string collection
    )
    {
        var result = outcome.ToResult(it => ExternalItemResponse.Of(it, key.ExternalId));
        return outcome.Value is { Reconciled.Result: ReconcileResult.Created } created
            ? result with
            {
                Location = $"{collection}/{created.Id}",
            }
            : result with
            {
                Status = StatusCodes.Status200OK,
            };
    }
}
