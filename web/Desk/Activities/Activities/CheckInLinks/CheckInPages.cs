using Microsoft.AspNetCore.Http;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.CheckInLinks;

/// <summary>The model of the volunteers' check-in list.</summary>
/// <param name="CheckInList">The activity and who comes.</param>
public sealed record CheckInModel(CheckInList CheckInList, string DoorLinkCode)
{
    /// <summary>True after the button that opens the list.</summary>
    public bool IsListOpened { get; init; }

    public IEnumerable<CheckInParticipant> ParticipantsByName =>
        CheckInList.People.OrderBy(it => it.Name, NorwegianOrder.NameComparer);
}

/// <summary>The page that the door link opens.</summary>
internal sealed class CheckInPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "volunteersPage",
                "GET",
                ActivityPaths.DoorLinkPath(new ActivityId("{id}"), "{kode}"),
                Role.None,
                ShowCheckInList
            ),
            new(
                "tickOff",
                "POST",
                ActivityPaths.DoorLinkPath(new ActivityId("{id}"), "{kode}"),
                Role.None,
                CheckInOrUndo
            )
            {
                AllowedButtonValues = CheckInButtons.All,
            },
        ];

    private async Task<DeskResponse> ShowCheckInList(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.RouteValues["kode"];
        return
            request.RouteId<ActivityId>() is { } id
            && (await grains.Activity(id).GetCheckInList(new CheckInQuery(code), cancellation)).Value is { } door
            ? await renderer.RenderDeskPage<DoorPage>(
                request.Context,
                new CheckInModel(door, code) { IsListOpened = request.HasPressedOpenPageButton }
            )
            : (await renderer.RenderDeskPage<DoorLinkEndedPage>(request.Context)) with
            {
                StatusCode = StatusCodes.Status404NotFound,
                CountsTowardsGuessLimit = true,
            };
    }

    private async Task<DeskResponse> CheckInOrUndo(DeskRequest request, CancellationToken cancellation)
    {
        var button = request.PressedButton;
        if (
            button == CheckInButtons.Open
            || request.RouteId<ActivityId>() is not { } id
            || !RegistrationId.TryFrom(request.ReadText("hvem"), out var registrationId)
        )
        {
            return DeskResponse.Redirect(request.Context.UrlWithCurrentLanguage(request.Path)) with
            {
                RemembersPageOpenedInBrowser = button == CheckInButtons.Open,
            };
        }

        var refusal = await grains
            .Activity(id)
            .SetAttendanceByCheckInLink(
                request.CreateCommand(),
                request.RouteValues["kode"],
                registrationId,
                isHere: button != CheckInButtons.UndoTick,
                cancellation
            );
        if (refusal is null)
        {
            return await ShowTickedPerson(request, id, registrationId, cancellation);
        }

        // The script shows the page only if the status says that nothing was recorded.
        var page = await ShowCheckInList(request.WithError(refusal), cancellation);
        return page.StatusCode == StatusCodes.Status200OK
            ? page with
            {
                StatusCode = StatusCodes.Status409Conflict,
            }
            : page;
    }

    private async Task<DeskResponse> ShowTickedPerson(
        DeskRequest request,
        ActivityId id,
        RegistrationId registrationId,
        CancellationToken cancellation
    )
    {
        var code = request.RouteValues["kode"];
        var entry = AttendanceButtons.WantsOnlyRow(request)
            ? await grains.Activity(id).GetCheckInList(new CheckInQuery(code, registrationId), cancellation)
            : null;
        return entry?.Value is { } door
            ? await renderer.RenderDeskPage<DoorList>(request.Context, new CheckInModel(door, code))
            : DeskResponse.Redirect($"{request.Context.UrlWithCurrentLanguage(request.Path)}#{registrationId}");
    }
}
