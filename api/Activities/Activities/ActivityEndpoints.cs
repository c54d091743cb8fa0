using System.Text.Json;
using System.Text.Json.Nodes;
using NetworkBackend.Activities;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Selections;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Api.Activities;

internal sealed class ActivityEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Activities",
            "Events that centres arrange together, with registrations, seats, waiting lists and changes of format or schedule."
        );

    public static ExportedKind Exported { get; } =
        ExportedKind.Of<ActivityView>(8, ActivityView.Changes, WithoutCounts);

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/activities").Under(Chapter);
        group.MapPost("", Propose).Is(ActivityOperations.ProposeActivity);
        group.MapMethods("", Endpoints.Read, List).Is(ActivityOperations.ListActivities);
        group.MapMethods("/{id}", Endpoints.Read, Get).Is(ActivityOperations.GetActivity);
        group.MapPost("/{id}/again", Repeat).Is(ActivityOperations.RepeatActivity);
        group.MapPatch("/{id}", Change).Is(ActivityOperations.ChangeActivity);
        group.MapPost("/{id}/organisers/{centre}/accept", Accept).Is(ActivityOperations.AcceptActivity);
        group.MapPost("/{id}/organisers/{centre}/leave", Leave).Is(ActivityOperations.LeaveActivity);
        group.MapPost("/{id}/confirm", Confirm).Is(ActivityOperations.ConfirmActivity);
        group.MapPost("/{id}/open", Open).Is(ActivityOperations.OpenActivity);
        group.MapPost("/{id}/hold", Hold).Is(ActivityOperations.HoldActivity);
        group.MapPost("/{id}/report", Report).Is(ActivityOperations.ReportActivity);
        group.MapPost("/{id}/shape", Reshape).Is(ActivityOperations.ReshapeActivity);
        group.MapRegistrations();
        group.MapDoorLink();
        group.MapCertificates();
        group.MapRedactions();
    }

    private static Task<ApiResult<ActivityResponse>> Propose(
        Write<ActivityRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Plan(write, write.Body.ToActivity(), grains, cancellation);

    private static async Task<ApiResult<ActivityResponse>> Repeat(
        ActivityId id,
        Write<AgainRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var plan = await grains.Activity(id).Again(write.Command.By, write.Body.ToAgain(), cancellation);
        return plan.Succeeded ? await Plan(write, plan.Value, grains, cancellation) : plan.Refusal.ToProblem();
    }

    private static async Task<ApiResult<ActivityResponse>> Plan<TBody>(
        Write<TBody> write,
        NewActivity activity,
        IGrainFactory grains,
        CancellationToken cancellation
    )
        where TBody : class
    {
        var id = write.DeriveId<ActivityId>("act");
        var outcome = await grains.Activity(id).Propose(write.Command, activity, cancellation);
        return outcome.ToResult(ActivityResponse.From) with
        {
            Status = StatusCodes.Status201Created,
            Location = $"/v1/activities/{id}",
        };
    }

    private static async Task<ApiResult<ListResponse<ActivityResponse>>> List(
        ActivityListFilter filter,
        Caller caller,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        if (await contexts.UnknownLocation(filter.Filter.Selection, http) is { } problem)
        {
            return problem;
        }

        var found = await grains.ActivityQueries.List(
            caller.ForActivities(),
            filter.Filter,
            filter.Before,
            filter.Page.Fetch,
            http.RequestAborted
        );
        var inDoubt = await grains.AgendaQueries.InDoubt(found, http.RequestAborted);
        return filter.Page.Of(found, ActivityListFilter.Key, it => ActivityResponse.From(it).With(inDoubt));
    }

    private static async Task<ApiResult<ActivityResponse>> Get(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => await Respond(await grains.Activity(id).Get(caller.ForActivities(), cancellation), grains, cancellation);

    private static Task<ApiResult<ActivityResponse>> Change(
        ActivityId id,
        Write<ActivityPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        Shown(write, grains, (command, basedOn) =>
            grains.Activity(id).Change(command, basedOn, write.Body.ToChange(), cancellation)
        );

    private static Task<ApiResult<ActivityResponse>> Accept(
        ActivityId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Shown(write, grains, (command, _) => grains.Activity(id).Accept(command, centre, cancellation));

    private static Task<ApiResult<ActivityResponse>> Leave(
        ActivityId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Shown(write, grains, (command, _) => grains.Activity(id).Leave(command, centre, cancellation));

    private static Task<ApiResult<ActivityResponse>> Confirm(
        ActivityId id,
        Write<Confirmation> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        Shown(write, grains, (command, basedOn) =>
            write.Body.Announce
                ? grains.Activity(id).Confirm(command, basedOn, cancellation)
                : grains.Activity(id).ConfirmQuietly(command, basedOn, cancellation)
        );

    private static Task<ApiResult<ActivityResponse>> Open(
        ActivityId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Shown(write, grains, (command, basedOn) => grains.Activity(id).Open(command, basedOn, cancellation));

    private static Task<ApiResult<ActivityResponse>> Hold(
        ActivityId id,
        Write<HoldRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Shown(write, grains, (command, basedOn) => write.Body switch
            {
                { AskParticipants: true } => grains
                    .Activity(id)
                    .HoldAndAsk(command, basedOn, write.Body.Attended?.ToCount(), cancellation),
                { Attended: { } counted } => grains
                    .Activity(id)
                    .HoldCounted(command, basedOn, counted.ToCount(), cancellation),
                _ => grains.Activity(id).Hold(command, basedOn, cancellation),
            });

    private static Task<ApiResult<ActivityResponse>> Report(
        ActivityId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => Shown(write, grains, (command, basedOn) => grains.Activity(id).Report(command, basedOn, cancellation));

    private static async Task<ApiResult<ShapeResponse>> Reshape(
        ActivityId id,
        DryRun dryRun,
        Write<ShapeRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var command = write.Command with { Expected = null };
        var outcome = await grains
            .Activity(id)
            .Reshape(command, write.Command.Expected, write.Body.ToChange(), dryRun.IsDry, cancellation);
        var shown = await outcome.Then(async it =>
            ShapeResponse.From(it, await ActivityResponse.Of(it.Activity, grains, cancellation))
        );
        return shown.ToResult(it => it);
    }

    /// <summary>The ETag of an activity covers its revision, which registrations do not change.</summary>
    private static async Task<ApiResult<ActivityResponse>> Shown<TBody>(
        Write<TBody> write,
        IGrainFactory grains,
        Func<Command, long?, Task<Outcome<ActivityView>>> ask
    )
        where TBody : class
    {
        var outcome = await ask(write.Command with { Expected = null }, write.Command.Expected);
        return await Respond(outcome, grains, CancellationToken.None);
    }

    internal static async Task<ApiResult<ActivityResponse>> Respond(
        Outcome<ActivityView> outcome,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var shown = await outcome.Then(it => ActivityResponse.Of(it, grains, cancellation));
        return shown.ToResult(it => it);
    }

    /// <summary>Leaves out the number of seats taken. Registrations are no public changes, so copies would be outdated without notice.</summary>
    private static JsonNode WithoutCounts(ActivityView view)
    {
        var activity = JsonSerializer.SerializeToNode(ActivityResponse.From(view), Json.Options)!;
        foreach (var pool in activity["pools"]!.AsObject().Select(it => it.Value!.AsObject()))
        {
            foreach (var count in (string[])["taken", "offered", "waiting", "attended"])
            {
                pool.Remove(count);
            }
        }

        return activity;
    }
}
