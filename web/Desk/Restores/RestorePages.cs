using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Restores;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>The tasks of staff after a restore, and the operators' list of what it repeated.</summary>
internal sealed class RestorePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("restorePage", "GET", DeskLinks.Routes.AfterRestore, Role.Reader, Show),
            new("answerRestore", "POST", DeskLinks.Routes.AfterRestore, Role.Editor, Answer)
            {
                ButtonName = "oppgave",
                Buttons = RestoreTaskTypes.All,
            },
            new("repeatedStepsPage", "GET", DeskLinks.OfOperator.AfterRestore, Role.Operator, ShowRepeated),
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        List<RestoreNote> notes = [];
        foreach (
            var note in await grains.Restores.Notes(
                request.By,
                request.Organisation,
                request.At.Words.Language,
                cancellation
            )
        )
        {
            notes.Add(await WithName(note, request.By, cancellation));
        }

        return await renderer.Desk<RestorePage>(request.At, notes);
    }

    private async Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await grains.Restores.Answer(
            request.By,
            request.Organisation,
            request.Text("oppgave"),
            cancellation
        );
        return refusal is null
            ? DeskResponse.To(request.At.Home, SharedMessages.Saved)
            : await Show(request.With(refusal), cancellation);
    }

    private async Task<DeskResponse> ShowRepeated(DeskRequest request, CancellationToken cancellation)
    {
        var steps = await grains.Restores.Repeated(request.By, request.At.Words.Language, cancellation);
        return await renderer.Desk<RepeatedStepsPage>(request.At, steps);
    }

    /// <summary>The activity decides whether the caller may know who the participant is.</summary>
    private async Task<RestoreNote> WithName(RestoreNote note, Caller by, CancellationToken cancellation)
    {
        if (note is not { Activity: { } activity, Registration: { } id })
        {
            return note;
        }

        var registration = await grains.Activity(activity).Registration(by, id, cancellation);
        return registration.Value?.Details?.Name is { } name ? note with { Title = $"{note.Title}: {name}" } : note;
    }
}
