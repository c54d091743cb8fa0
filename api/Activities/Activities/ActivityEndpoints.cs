using System.Text.Json;
using System.Text.Json.Nodes;
using NetworkBackend.Activities;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Selections;

namespace NetworkBackend.Api.Activities;

internal sealed class ActivityEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Activities",
            "Events that centres arrange together, with registrations, seats, waiting lists and changes of format or schedule."
        );

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<ActivityView>(8, ActivityView.Changes, ToJsonWithoutSeatCounts);

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/activities").InChapter(Chapter);
        group.MapPost("", Propose).WithOperation(ActivityOperations.ProposeActivity);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(ActivityOperations.ListActivities);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(ActivityOperations.GetActivity);
        group.MapPost("/{id}/again", CreateRepeatOfActivity).WithOperation(ActivityOperations.RepeatActivity);
        group.MapPatch("/{id}", Change).WithOperation(ActivityOperations.ChangeActivity);
        group
            .MapPost("/{id}/organisers/{centre}/accept", AcceptInvitation)
            .WithOperation(ActivityOperations.AcceptActivity);
        group
            .MapPost("/{id}/organisers/{centre}/leave", DeclineOrLeave)
            .WithOperation(ActivityOperations.LeaveActivity);
        group
            .MapPost("/{id}/organisers/{centre}/uninvite", UninviteOrganiser)
            .WithOperation(ActivityOperations.UninviteOrganiser);
        group
            .MapPost("/{id}/organisers/{centre}/remove", RemoveOrganiser)
            .WithOperation(ActivityOperations.RemoveOrganiser);
        group.MapPost("/{id}/confirm", Confirm).WithOperation(ActivityOperations.ConfirmActivity);
        group.MapPost("/{id}/open", OpenForRegistration).WithOperation(ActivityOperations.OpenActivity);
        group.MapPost("/{id}/hold", MarkAsHeld).WithOperation(ActivityOperations.HoldActivity);
        group.MapPost("/{id}/report", MarkAsReported).WithOperation(ActivityOperations.ReportActivity);
        group.MapPost("/{id}/shape", ChangeFormatOrSchedule).WithOperation(ActivityOperations.ReshapeActivity);
        group.MapRegistrations();
        group.MapDoorLink();
        group.MapCertificates();
        group.MapRedactions();
    }

    private static Task<ApiResult<ActivityResponse>> Propose(
        Write<ActivityRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => CreateActivity(write, write.Body.ToActivity(), grains, cancellation);

    private static async Task<ApiResult<ActivityResponse>> CreateRepeatOfActivity(
        ActivityId id,
        Write<AgainRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var plan = await grains.Activity(id).PreviewCopy(write.Command.By, write.Body.ToActivityAgain(), cancellation);
        return plan.Succeeded
            ? await CreateActivity(write, plan.Value, grains, cancellation)
            : plan.Refusal.ToProblem();
    }

    private static async Task<ApiResult<ActivityResponse>> CreateActivity<TBody>(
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
        if (await contexts.CheckLocationExists(filter.Filter.Selection, http) is { } problem)
        {
            return problem;
        }

        var activities = await grains.ActivityQueries.List(
            caller.PublicIfLackingActivityScope(),
            filter.Filter,
            filter.Before,
            filter.Page.Fetch,
            http.RequestAborted
        );
        var inDoubt = await grains.AgendaQueries.ListUncertainOccurrences(activities, http.RequestAborted);
        return filter.Page.ToListResponse(activities, ActivityListFilter.CursorKeyOf, it =>
            ActivityResponse.From(it).WithDayWarnings(inDoubt)
        );
    }

    private static async Task<ApiResult<ActivityResponse>> Get(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        await LoadResultWithDayWarnings(
            await grains.Activity(id).Get(caller.PublicIfLackingActivityScope(), cancellation),
            grains,
            cancellation
        );

    private static Task<ApiResult<ActivityResponse>> Change(
        ActivityId id,
        Write<ActivityPatch> write,
        IGrainFactory grains,
        HttpContext http
    )
    {
        var isSentBack = RoundTrips.GetSentBackField(http, "id").ValueKind != JsonValueKind.Undefined;
        var edit = write.Body.ToEdit() with { IsSentBack = isSentBack };
        return RunCommandCheckingRevision(write, grains, (command, basedOn) =>
            grains.Activity(id).EditAndReschedule(command, basedOn, edit, http.RequestAborted)
        );
    }

    private static Task<ApiResult<ActivityResponse>> AcceptInvitation(
        ActivityId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        RunCommandCheckingRevision(write, grains, (command, _) =>
            grains.Activity(id).AnswerInvitation(command, centre, accepts: true, cancellation)
        );

    private static Task<ApiResult<ActivityResponse>> DeclineOrLeave(
        ActivityId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        RunCommandCheckingRevision(write, grains, (command, _) =>
            grains.Activity(id).AnswerInvitation(command, centre, accepts: false, cancellation)
        );

    private static Task<ApiResult<ActivityResponse>> UninviteOrganiser(
        ActivityId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        RunCommandCheckingRevision(write, grains, (command, _) =>
            grains.Activity(id).RemoveOrganiser(command, new(centre, IsInvitationOnly: true), cancellation)
        );

    private static Task<ApiResult<ActivityResponse>> RemoveOrganiser(
        ActivityId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        RunCommandCheckingRevision(write, grains, (command, _) =>
            grains.Activity(id).RemoveOrganiser(command, new(centre, IsInvitationOnly: false), cancellation)
        );

    private static Task<ApiResult<ActivityResponse>> Confirm(
        ActivityId id,
        Write<Confirmation> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => RunCommandCheckingRevision(write, grains, (command, basedOn) =>
        {
            ActivityConfirmation confirmation = new(basedOn, IsQuiet: !write.Body.Announce);
            return grains.Activity(id).ConfirmAndPublish(command, confirmation, cancellation);
        });

    private static Task<ApiResult<ActivityResponse>> OpenForRegistration(
        ActivityId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        RunCommandCheckingRevision(write, grains, (command, basedOn) =>
            grains.Activity(id).OpenRegistration(command, basedOn, cancellation)
        );

    private static Task<ApiResult<ActivityResponse>> MarkAsHeld(
        ActivityId id,
        Write<HoldRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => RunCommandCheckingRevision(write, grains, (command, basedOn) =>
        {
            ActivityCompletion completion = new(basedOn, write.Body.Attended?.ToCount(), write.Body.AskParticipants);
            return grains.Activity(id).MarkAsHeld(command, completion, cancellation);
        });

    private static Task<ApiResult<ActivityResponse>> MarkAsReported(
        ActivityId id,
        Write<ReportRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        RunCommandCheckingRevision(write, grains, (command, basedOn) =>
            grains.Activity(id).MarkAsReported(command, basedOn, write.Body.ConfirmedFindings, cancellation)
        );

    private static async Task<ApiResult<ShapeResponse>> ChangeFormatOrSchedule(
        ActivityId id,
        DryRun dryRun,
        Write<ShapeRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (write.Body.Validate() is { } problem)
        {
            return problem;
        }

        var command = write.Command with { Expected = null };
        var outcome = await grains
            .Activity(id)
            .ChangeFormatScheduleOrCancel(
                command,
                write.Command.Expected,
                write.Body.ToChange(),
                dryRun.IsDry,
                cancellation
            );
        var shown = await outcome.Then(async it =>
            ShapeResponse.From(it, await ActivityResponse.LoadWithDayWarnings(it.Activity, grains, cancellation))
        );
        return shown.ToResult(it => it);
    }

    /// <summary>The ETag of an activity covers its revision, which registrations do not change.</summary>
    private static async Task<ApiResult<ActivityResponse>> RunCommandCheckingRevision<TBody>(
        Write<TBody> write,
        IGrainFactory grains,
        Func<Command, long?, Task<Outcome<ActivityView>>> ask
    )
        where TBody : class
    {
        var outcome = await ask(write.Command with { Expected = null }, write.Command.Expected);
        return await LoadResultWithDayWarnings(outcome, grains, CancellationToken.None);
    }

    internal static async Task<ApiResult<ActivityResponse>> LoadResultWithDayWarnings(
        Outcome<ActivityView> outcome,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var shown = await outcome.Then(it => ActivityResponse.LoadWithDayWarnings(it, grains, cancellation));
        return shown.ToResult(it => it);
    }

    /// <summary>
    /// Leaves out the number of seats taken. Registrations are no public changes, so copies would be outdated without
    /// notice.
    /// </summary>
    private static JsonNode ToJsonWithoutSeatCounts(ActivityView view)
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
