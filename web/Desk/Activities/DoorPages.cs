using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The model of the list for volunteers at the door.</summary>
/// <param name="Door">The activity and who comes.</param>
/// <param name="Code">The code of the link.</param>
public sealed record DoorModel(DoorView Door, string Code)
{
    /// <summary>True after the button that opens the list.</summary>
    public bool HasOpened { get; init; }

    /// <summary>The participants, by name.</summary>
    public IEnumerable<DoorPerson> People => Door.People.OrderBy(it => it.Name, NorwegianOrder.Names);
}

/// <summary>The page that the link for the door opens.</summary>
internal sealed class DoorPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("volunteersPage", "GET", ActivityPaths.Door(new("{id}"), "{kode}"), Role.None, Show),
            new("tickOff", "POST", ActivityPaths.Door(new("{id}"), "{kode}"), Role.None, TickOff)
            {
                Buttons = DoorButtons.All,
            },
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var code = request.Values["kode"];
        return
            request.Id<ActivityId>() is { } id && (await grains.Activity(id).Door(code, cancellation)).Value is { } door
            ? await renderer.Desk<DoorPage>(request.At, new DoorModel(door, code) { HasOpened = request.HasOpened })
            : (await renderer.Desk<DoorLinkEndedPage>(request.At)) with
            {
                Status = StatusCodes.Status404NotFound,
                CountsAsGuess = true,
            };
    }

    private async Task<DeskResponse> TickOff(DeskRequest request, CancellationToken cancellation)
    {
        var button = request.Button;
        if (
            button == DoorButtons.Open
            || request.Id<ActivityId>() is not { } id
            || !RegistrationId.TryFrom(request.Text("hvem"), out var who)
        )
        {
            return DeskResponse.To(request.At.Public(request.Path)) with { OpensPage = button == DoorButtons.Open };
        }

        var refusal = await grains
            .Activity(id)
            .TickOff(
                request.Command(),
                request.Values["kode"],
                who,
                isHere: button != DoorButtons.UndoTick,
                cancellation
            );
        if (refusal is null)
        {
            return DeskResponse.To($"{request.At.Public(request.Path)}#{who}");
        }

        // The script shows the page only if the status says that nothing was recorded.
        var page = await Show(request.With(refusal), cancellation);
        return page.Status == StatusCodes.Status200OK ? page with { Status = StatusCodes.Status409Conflict } : page;
    }
}
