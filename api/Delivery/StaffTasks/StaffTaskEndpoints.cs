using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Networks;
using NetworkBackend.Consultations;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Sources;
using NetworkBackend.StaffTasks;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.StaffTasks;

/// <summary>An open task of a centre.</summary>
/// <param name="Type">The type of task.</param>
/// <param name="Title">The title of the update, consultation or activity, or the label of the source or key.</param>
/// <param name="Deadline">The deadline; null if there is none.</param>
/// <param name="Consultation">The consultation; null for the others.</param>
/// <param name="Activity">The activity; null for the others.</param>
/// <param name="Source">The source; null for the others.</param>
/// <param name="Update">The update; null for the others.</param>
/// <param name="AskedBy">The organisation that requested it; null if there is none.</param>
/// <param name="Offering">The offering; null for the others.</param>
/// <param name="Network">The network; null for the others.</param>
internal sealed record WaitingResponse(
    string Type,
    string Title,
    DateTimeOffset? Deadline,
    ConsultationId? Consultation,
    ActivityId? Activity,
    SourceId? Source,
    UpdateId? Update,
    OrganisationId? AskedBy,
    OfferingId? Offering,
    NetworkId? Network
)
{
    /// <summary>Which network has removed an offering or a joint text, and why. Other tasks lack the field.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NetworkRemovalResponse? RemovedFrom { get; private init; }

    /// <summary>The id of the API key to replace. Other tasks lack the field.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public KeyId? KeyId { get; private init; }

    public static WaitingResponse From(StaffTask task) =>
        new(
            task.Type,
            task.Title,
            task.Deadline,
            task.Consultation,
            task.Activity,
            task.Source,
            task.Update,
            task.AskedBy,
            task.Offering,
            task.Network
        )
        {
            RemovedFrom = task.Removal is { } removal ? new(removal.Network, removal.Reason) : null,
            KeyId = task.Key,
        };
}

internal sealed class StaffTaskEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/centres")
            .InChapter(CentreEndpoints.Chapter)
            .MapMethods("/{id}/waiting", Endpoints.GetAndHeadMethods, List)
            .WithOperation(StaffTaskOperations.ListWaiting);

    private static async Task<ApiResult<ListResponse<WaitingResponse>>> List(
        OrganisationId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.StaffTaskQueries.List(caller, id, page.After, page.Fetch, cancellation);
        return outcome.Succeeded
            ? page.ToListResponse(outcome.Value, it => it.Place, WaitingResponse.From)
            : outcome.Refusal.ToProblem();
    }
}
