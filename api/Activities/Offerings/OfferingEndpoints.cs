using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Selections;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Offerings;

internal sealed class OfferingEndpoints : IEndpoints
{
    private static readonly Problem noSuchPlace = new(
        404,
        "offerings.no_such_place",
        "No municipality, town or postcode in Norway has this name. Check the spelling. Without `place`, everything is listed."
    );

    public static ApiChapter Chapter { get; } =
        new("Offerings", "What centres have every week: self-help groups, drop-ins, open groups, peers and courses.");

    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<OfferingView>(9, OfferingView.Changes, OfferingResponse.Of);

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/offerings").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(OfferingOperations.ListOfferings);
        group.MapPost("", Create).WithOperation(OfferingOperations.CreateOffering);
        group
            .MapMethods("/dates", Endpoints.GetAndHeadMethods, ListDates)
            .WithOperation(OfferingOperations.ListOfferingDates);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(OfferingOperations.GetOffering);
        group.MapPut("/{id}", Replace).WithOperation(OfferingOperations.ChangeOffering);
        group.MapPatch("/{id}", Patch).WithOperation(OfferingOperations.PatchOffering);
        group.MapPost("/{id}/publish", Publish).WithOperation(OfferingOperations.PublishOffering);
        group.MapPost("/{id}/pause", Pause).WithOperation(OfferingOperations.PauseOffering);
        group.MapPost("/{id}/end", End).WithOperation(OfferingOperations.EndOffering);
        group.MapPost("/{id}/redactions", Redact).WithOperation(OfferingOperations.RedactOffering);
        group.MapPost("/{id}/check", ConfirmStillCorrect).WithOperation(OfferingOperations.CheckOffering);
        group.MapPost("/{id}/hosts/{centre}", AnswerAsHost).WithOperation(OfferingOperations.AnswerAsHost);
        group
            .MapPut("/{id}/dates/{date}", ChangeDateOrRecordAttendance)
            .WithOperation(OfferingOperations.PutOfferingDate);
        group
            .MapDelete("/{id}/dates/{date}", RestoreDateToUsualSchedule)
            .WithOperation(OfferingOperations.DeleteOfferingDate);
        group.MapDelete("/{id}/dates/{date}/came", RemoveCount).WithOperation(OfferingOperations.DeleteOfferingCount);
    }

    private static async Task<ApiResult<ListResponse<OfferingResponse>>> List(
        OfferingListFilter filter,
        Caller caller,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        if (await contexts.CheckLocationExists(filter.Selection, http) is { } problem)
        {
            return problem;
        }

        var offerings = await grains.OfferingQueries.ListBySelection(
            caller.PublicIfLackingOfferingScope(),
            filter.Selection,
            withFigures: true,
            filter.Page.After,
            filter.Page.Fetch,
            http.RequestAborted
        );
        return filter.Page.ToListResponse(
            offerings,
            it => it.Id.Value,
            it => OfferingResponse.Of(filter.WithRequestedLanguageFirst(it))
        );
    }

    private static async Task<ApiResult<OfferingDatesResponse>> ListDates(
        OfferingDatesFilter filter,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        var selection = filter.Selection!.Selection;
        var at = await contexts.LoadSiteContext(selection, http);
        if (
            SelectionContexts.CheckNamedItemsExist(selection, at, name => name == "place" ? noSuchPlace : null) is
            { } problem
        )
        {
            return problem;
        }

        var agenda = await grains.AgendaQueries.ListOccurrences(
            filter.Selection,
            filter.Page.OccurrenceCursor,
            filter.Page.Limit,
            http.RequestAborted
        );
        return OfferingDatesResponse.Of(agenda, filter.Page.NextAgendaPageUrl(agenda), selection.Language);
    }

    private static async Task<ApiResult<OfferingResponse>> Create(
        RefuseDuplicate refuseDuplicate,
        Write<OfferingRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var id = write.DeriveId<OfferingId>("off");
        var body = write.Body;
        if (body is { Audience: not Audience.Members, ShownIn: null, Networks: { IsEmpty: false } networks })
        {
            // By the reference, `networks` is the default of `shownIn` as far as the centre may use them.
            var permitted = await grains.NetworkQueries.ListOpenForNewItems(body.Owner, cancellation);
            body = body with { ShownIn = [.. networks.Intersect(permitted)] };
        }

        var created = await ValidateDatesAndSave(body, () =>
            refuseDuplicate.IsOn
                ? grains
                    .OfferingImport(body.Owner)
                    .AddOffering(write.Command, new(id, body.ToFacts()), body.Publish, cancellation)
                : grains.Offering(id).Create(write.Command, body.Owner, body.ToFacts(), body.Publish, cancellation)
        );
        return created with { Location = $"/v1/offerings/{id}" };
    }

    private static async Task<ApiResult<OfferingResponse>> Get(
        OfferingId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Offering(id).Get(caller.PublicIfLackingOfferingScope(), cancellation)).ToResult(
            OfferingResponse.Of
        );

    private static async Task<ApiResult<OfferingResponse>> Replace(
        OfferingId id,
        Write<OfferingChange> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var offering = grains.Offering(id);
        var body = write.Body;
        var command = write.Command;
        var storedOffering = body is { Id: null, Owner: null, State: null }
            ? null
            : (await offering.Get(command.By, cancellation)).Value;

        // The state of an older version is no attempt to change it: that request fails on its precondition.
        if (
            storedOffering is not null
            && (command.Expected ?? storedOffering.Version) == storedOffering.Version
            && body.FindImmutableFieldError(storedOffering) is var (field, error)
        )
        {
            return GatewayProblems.Shape.WithErrors([new(field, [error])]);
        }

        return await MergePatches.ApplyAsPut(
            command,
            () => offering.Get(command.By, cancellation),
            OfferingResponse.Of,
            (Command conditional, OfferingChange current) =>
            {
                var complete = body with
                {
                    Audience = body.Audience ?? current.Audience,
                    Networks = body.Networks ?? current.Networks,
                };
                var options = complete.Exceptions is null ? OfferingEditOptions.KeepsDates : OfferingEditOptions.None;
                return ValidateDatesAndSave(complete, () =>
                    offering.Edit(conditional, complete.ToFacts(), options, cancellation)
                );
            }
        );
    }

    private static Task<ApiResult<OfferingResponse>> Patch(
        OfferingId id,
        Write<OfferingPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        MergePatches.ApplyAsPut(
            write.Command,
            () => grains.Offering(id).Get(write.Command.By, cancellation),
            OfferingResponse.Of,
            async (Command command, OfferingChange current) =>
            {
                var body = write.Body.ApplyTo(current) with { Checked = write.Body.Checked };
                if (write.Body.CheckNetworksAreUsed(body, current) is { } problem)
                {
                    return (ApiResult<OfferingResponse>)problem;
                }

                return await ValidateDatesAndSave(body, () =>
                    grains
                        .Offering(id)
                        .Edit(command, body.ToFacts(), OfferingEditOptions.CorrectsTextsAfterEnd, cancellation)
                );
            }
        );

    private static async Task<ApiResult<OfferingResponse>> Redact(
        OfferingId id,
        Write<RedactOfferingRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Offering(id).Redact(write.Command, write.Body.Reason, cancellation);
        return outcome.ToResult(OfferingResponse.Of);
    }

    private static Task<ApiResult<OfferingResponse>> Publish(
        OfferingId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => MoveToState(id, OfferingState.Published, write, grains, cancellation);

    private static Task<ApiResult<OfferingResponse>> Pause(
        OfferingId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => MoveToState(id, OfferingState.Paused, write, grains, cancellation);

    private static Task<ApiResult<OfferingResponse>> End(
        OfferingId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => MoveToState(id, OfferingState.Ended, write, grains, cancellation);

    private static async Task<ApiResult<OfferingResponse>> ConfirmStillCorrect(
        OfferingId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Offering(id).ConfirmUpToDate(write.Command, cancellation)).ToResult(OfferingResponse.Of);

    private static async Task<ApiResult<HostAnswerResponse>> AnswerAsHost(
        OfferingId id,
        OrganisationId centre,
        Write<HostAnswer> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var answer = await grains.Offering(id).AnswerAsHost(write.Command, centre, write.Body.Agrees, cancellation);
        return answer.ToResult(agrees => new HostAnswerResponse(agrees));
    }

    private static async Task<ApiResult<OfferingResponse>> ChangeDateOrRecordAttendance(
        OfferingId id,
        string date,
        Write<OfferingDateChange> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (DayAttribute.ParseOrNull(date) is not { } day)
        {
            return noSuchDay;
        }

        var body = write.Body;
        if (body is { Came: not null, KeepsTimes: false })
        {
            return countAlone;
        }

        if (body.Note is not null && (body.Came is not null || !body.KeepsTimes))
        {
            return noteAlone;
        }

        var offering = grains.Offering(id);
        var outcome = (body.Came, body.ToWeeklyException(day), body.DespiteClosing) switch
        {
            _ when body.Note is not null => offering.SetDateNote(write.Command, new(day, body.Note), cancellation),
            ({ } people, _, _) => offering.RecordHeadCounts(write.Command, [new(day, people)], cancellation),
            (_, { } exception, _) => offering.ChangeDate(write.Command, exception, cancellation),
            (_, _, false) => offering.ExemptFromClosing(write.Command, [day], goesOn: false, cancellation),

            // Nothing changes, but the caller's role and precondition are checked as for a count.
            _ => offering.RecordHeadCounts(write.Command, [], cancellation),
        };
        return (await outcome).ToResult(OfferingResponse.Of);
    }

    private static async Task<ApiResult<OfferingResponse>> RemoveCount(
        OfferingId id,
        string date,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (DayAttribute.ParseOrNull(date) is not { } day)
        {
            return noSuchDay;
        }

        var outcome = await grains.Offering(id).RecordHeadCounts(write.Command, [new(day, People: null)], cancellation);
        return outcome.ToResult(OfferingResponse.Of);
    }

    private static async Task<ApiResult<OfferingResponse>> RestoreDateToUsualSchedule(
        OfferingId id,
        string date,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        DayAttribute.ParseOrNull(date) is not { } day
            ? noSuchDay
            : (await grains.Offering(id).RestoreDate(write.Command, day, cancellation)).ToResult(OfferingResponse.Of);

    private static async Task<ApiResult<OfferingResponse>> MoveToState(
        OfferingId id,
        OfferingState to,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Offering(id).SetState(write.Command, to, cancellation)).ToResult(OfferingResponse.Of);

    /// <summary>Writes an offering. A problem with its times names the field.</summary>
    private static async Task<ApiResult<OfferingResponse>> ValidateDatesAndSave(
        OfferingFields body,
        Func<Task<Outcome<OfferingView>>> write
    )
    {
        var problem = WeeklyErrors.CheckDaysExist(body.DateValuesByJsonPath())
            ?? WeeklyErrors.CheckCancellationsAreMeant(body.Exceptions ?? []);
        if (problem is not null)
        {
            return problem;
        }

        var outcome = await write();
        var answer = outcome.ToResult(OfferingResponse.Of);
        return answer with { Problem = answer.Problem.WithFieldNamedByRefusal(outcome.Refusal) };
    }

    private static readonly Problem countAlone = new(
        422,
        "offerings.count_alone",
        "Send `came` alone: it changes neither the times of the day nor their reason."
    );

    private static readonly Problem noteAlone = new(
        422,
        "offerings.note_alone",
        "Send `note` alone: it changes neither the times of the day nor its count."
    );

    private static readonly Problem noSuchDay = new(
        422,
        "offerings.no_such_day",
        "The date in the path is no day of the calendar. Write it as 2027-01-11."
    );
}
