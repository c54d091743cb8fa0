using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Persons;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Activities;

internal static class RegistrationEndpoints
{
    // csharpier-ignore
    public static void MapRegistrations(this RouteGroupBuilder group)
    {
        group.MapPost("/{id}/registrations", Register).WithOperation(ActivityOperations.Register);
        group.MapMethods("/{id}/registrations", Endpoints.GetAndHeadMethods, List).WithOperation(ActivityOperations.ListRegistrations);
        group.MapPost("/{id}/registrations/list", RegisterEachRowInOrder).WithOperation(ActivityOperations.RegisterSeveral);
        group.MapMethods("/{id}/registrations.csv", Endpoints.GetAndHeadMethods, CheckInListCsv.Download)
            .WithOperation(ActivityOperations.GetDoorList).ProducesFile(CsvFile.MediaType);
        group.MapMethods("/{id}/registrations/organisations", Endpoints.GetAndHeadMethods, CountByOrganisation)
            .WithOperation(ActivityOperations.CountRegistrations);
        group.MapPatch("/{id}/registrations/{registration}", CorrectRegistrantDetails).WithOperation(ActivityOperations.CorrectRegistration);
        group.MapDelete("/{id}/registrations/{registration}", Erase).WithOperation(ActivityOperations.EraseRegistration);
        group.MapPost("/{id}/registrations/{registration}/private-link", ReplacePrivateLink).WithOperation(ActivityOperations.ReplacePrivateLink);
        group.MapMethods("/{id}/registrations/own", Endpoints.GetAndHeadMethods, ListOwn).WithOperation(ActivityOperations.ListOwnRegistrations);
        group.MapMethods("/{id}/registrations/{registration}", Endpoints.GetAndHeadMethods, Get).WithOperation(ActivityOperations.GetRegistration);
        group.MapMethods("/{id}/registrations/{registration}/notices", Endpoints.GetAndHeadMethods, ListParticipantNotifications).WithOperation(ActivityOperations.ListRegistrationNotices);
        group.MapPost("/{id}/registrations/{registration}/cancel", Cancel).WithOperation(ActivityOperations.CancelRegistration);
        group.MapPost("/{id}/registrations/{registration}/accept", AcceptOffer).WithOperation(ActivityOperations.AcceptOffer);
        group.MapPost("/{id}/registrations/{registration}/choose", ChooseMode).WithOperation(ActivityOperations.ChooseMode);
        group.MapPost("/{id}/registrations/{registration}/attend", RecordAttendance).WithOperation(ActivityOperations.AttendActivity);
        group.MapDelete("/{id}/registrations/{registration}/attend", TakeBackAttendance).WithOperation(ActivityOperations.TakeBackAttendance);
        group.MapMethods("/{id}/waitlist/journal", Endpoints.GetAndHeadMethods, ListRegistrationStateChanges)
            .WithOperation(ActivityOperations.ListWaitlistJournal);
    }

    private static async Task<ApiResult<RegistrationResponse>> Register(
        ActivityId id,
        Write<RegistrationRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (write.Body.Validate() is { } problem)
        {
            return problem;
        }

        var outcome = await RegisterByAccountOrName(
            id,
            write.Command,
            write.Body.ToRegistration(),
            grains,
            cancellation
        );
        if (outcome is { Succeeded: false, Value: { } existing })
        {
            return outcome.Refusal.ToProblem().WithErrors([new("$.externalId", [$"belongs to {existing.Id}"])]);
        }

        return outcome.ToResult(it => RegistrationResponse.From(it, id)) with
        {
            Status = outcome.Succeeded ? RegistrationResponse.HttpStatusOf(outcome.Value) : null,
            Location = outcome.Value is { WasThere: false }
                ? $"/v1/activities/{id}/registrations/{outcome.Value.Id}"
                : null,
        };
    }

    private static Task<Outcome<RegistrationView>> RegisterByAccountOrName(
        ActivityId id,
        Command command,
        NewRegistration registration,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        registration.Details is null
            ? grains.Activity(id).RegisterParticipant(command, registration, cancellation)
            : grains.Activity(id).RegisterByName(command, registration, cancellation);

    /// <summary>
    /// Registers the rows in order, because seats are given in the order of arrival. Each row is a command of its own,
    /// so a repeated request changes nothing for those already registered.
    /// </summary>
    private static async Task<ApiResult<RegistrationListResponse>> RegisterEachRowInOrder(
        ActivityId id,
        Write<RegistrationListRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        // One refusal for the whole request, instead of one for each row.
        var begun = await grains
            .Activity(id)
            .BeginParticipantList(write.Command with { Expected = null }, cancellation);
        if (!begun.Succeeded)
        {
            return begun.Refusal.ToProblem();
        }

        var idsMoved = false;
        var isReplayed = begun.Replayed;
        var results = ImmutableArray.CreateBuilder<RegistrationResult>();
        foreach (var (i, sent) in write.Body.Registrations.Index())
        {
            var command = write.Command with
            {
                Id = string.Create(CultureInfo.InvariantCulture, $"{write.Command.Id}:{i}"),
                Expected = null,
            };
            var (row, externalId, problem) = RegistrationRequest.ParseListItem(sent);
            if (row is null)
            {
                results.Add(RegistrationResult.Of(externalId, problem!));
                continue;
            }

            var outcome = await RegisterByAccountOrName(
                id,
                command,
                row.ToRegistration() with
                {
                    IsListed = true,
                    IdsMoved = idsMoved,
                },
                grains,
                cancellation
            );
            results.Add(RegistrationResult.Of(externalId, outcome, id));
            idsMoved |= outcome.Value is { HasOtherId: true };

            // The first request may have ended in the middle of the list. Then this one has registered the others.
            isReplayed &= outcome is { Succeeded: false } or { Replayed: true } or { Value.WasThere: true };
        }

        return new ApiResult<RegistrationListResponse> { Value = new(results.ToImmutable()), Replayed = isReplayed };
    }

    private static async Task<ApiResult<RegistrationResponse>> CorrectRegistrantDetails(
        ActivityId id,
        RegistrationId registration,
        Write<RegistrationPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (write.Body.Email is { Length: > 0 } email && PersonRequest.IsInvalidEmail(email))
        {
            return PersonRequest.InvalidEmail;
        }

        var details = write.Body.ToDetails();
        if (DamagedSpreadsheetCells.CheckForSpreadsheetDamage(details) is { } problem)
        {
            return problem;
        }

        var outcome = await grains
            .Activity(id)
            .CorrectRegistration(
                write.Command,
                new RegistrationCorrection(registration, details, write.Body.Party),
                cancellation
            );
        return outcome.ToResult(it => RegistrationResponse.From(it, id));
    }

    private static async Task<ApiResult<RegistrationResponse>> ReplacePrivateLink(
        ActivityId id,
        RegistrationId registration,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Activity(id).ReplacePrivateLink(write.Command, registration, cancellation);
        return outcome.ToResult(it => RegistrationResponse.From(it, id));
    }

    private static async Task<ApiResult<NoContent>> Erase(
        ActivityId id,
        RegistrationId registration,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Activity(id).EraseParticipantDetails(write.Command, registration, cancellation)).ToResult(_ =>
            NoContent.Instance
        );

    private static async Task<ApiResult<OriginsResponse>> CountByOrganisation(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Activity(id).ListParticipantCountsByOrganisation(caller, cancellation);
        return outcome.ToResult(allCounts => new OriginsResponse([.. allCounts.Select(OriginResponse.From)]));
    }

    private static async Task<ApiResult<ListResponse<RegistrationResponse>>> List(
        ActivityId id,
        RegistrationListFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Activity(id)
            .ListVisibleRegistrations(caller, filter.State, filter.After, filter.Page.Fetch, cancellation);
        return outcome.Succeeded
            ? filter.Page.ToListResponse(outcome.Value, it => it.Id.Value, RegistrationResponse.From)
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<OwnRegistrationsResponse>> ListOwn(
        ActivityId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Activity(id).ListOwnRegistrations(caller, cancellation);
        return outcome.ToResult(allRegistrations => new OwnRegistrationsResponse([
            .. allRegistrations.Select(RegistrationResponse.From),
        ]));
    }

    private static async Task<ApiResult<RegistrationResponse>> Get(
        ActivityId id,
        RegistrationId registration,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Activity(id).GetRegistration(caller, registration, cancellation);
        return outcome.ToResult(RegistrationResponse.From);
    }

    private static async Task<ApiResult<ListResponse<RegistrationNoticeResponse>>> ListParticipantNotifications(
        ActivityId id,
        RegistrationId registration,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (!long.TryParse(page.After ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var after))
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains
            .Activity(id)
            .ListRegistrationNotices(caller, registration, after, page.Fetch, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        return page.ToListResponse(
            outcome.Value,
            it => it.Seq.ToString(CultureInfo.InvariantCulture),
            RegistrationNoticeResponse.From
        );
    }

    private static async Task<ApiResult<RegistrationResponse>> Cancel(
        ActivityId id,
        RegistrationId registration,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Activity(id)
            .CancelRegistration(write.Command, new RegistrationCancellation(registration), cancellation);
        return outcome.ToResult(RegistrationResponse.From);
    }

    private static async Task<ApiResult<RegistrationResponse>> AcceptOffer(
        ActivityId id,
        RegistrationId registration,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Activity(id).AcceptSeatOffer(write.Command, registration, cancellation);
        return outcome.ToResult(RegistrationResponse.From);
    }

    private static async Task<ApiResult<RegistrationResponse>> ChooseMode(
        ActivityId id,
        RegistrationId registration,
        Write<ChoiceRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Activity(id)
            .ChooseAttendanceMode(write.Command, registration, write.Body.Mode, cancellation);
        return outcome.ToResult(RegistrationResponse.From);
    }

    private static async Task<ApiResult<RegistrationResponse>> RecordAttendance(
        ActivityId id,
        RegistrationId registration,
        AttendanceDay on,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var command = on.AddDayToCommandId(write.Command);
        AttendanceMark mark = new(registration, on.Day);
        var outcome = await grains.Activity(id).RecordAttendance(command, mark, cancellation);
        return outcome.ToResult(RegistrationResponse.From);
    }

    private static async Task<ApiResult<RegistrationResponse>> TakeBackAttendance(
        ActivityId id,
        RegistrationId registration,
        AttendanceDay on,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var command = on.AddDayToCommandId(write.Command);
        AttendanceMark mark = new(registration, on.Day);
        var outcome = await grains.Activity(id).RevertAttendance(command, mark, cancellation);
        return outcome.ToResult(RegistrationResponse.From);
    }

    private static async Task<ApiResult<ListResponse<SeatEntryResponse>>> ListRegistrationStateChanges(
        ActivityId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var (after, isWrong) = ParseCursor(page.After);
        if (isWrong)
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains.Activity(id).ListSeatAssignments(caller, after, page.Fetch, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        return page.ToListResponse(
            outcome.Value,
            it => string.Create(CultureInfo.InvariantCulture, $"{it.Version} {it.Index}"),
            SeatEntryResponse.From
        );
    }

    private static (SeatCursor? After, bool IsWrong) ParseCursor(string? key) =>
        key?.Split(' ') switch
        {
            null => (null, false),
            [var version, var index]
                when long.TryParse(version, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                    && int.TryParse(index, NumberStyles.None, CultureInfo.InvariantCulture, out var place) => (
                new(number, place),
                false
            ),
            _ => (null, true),
        };
}
