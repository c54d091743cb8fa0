using NetworkBackend.Restores;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>The tasks of staff after a restore, and the operators' list of what it repeated.</summary>
internal sealed class RestorePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("restorePage", "GET", DeskLinks.Routes.AfterRestore, Role.Reader, ShowRestoreTasks),
            new("answerRestore", "POST", DeskLinks.Routes.AfterRestore, Role.Editor, MarkRestoreTaskDone)
            {
                ButtonName = "oppgave",
                AllowedButtonValues = RestoreTaskTypes.All,
            },
            new("repeatedStepsPage", "GET", DeskLinks.ForOperator.AfterRestore, Role.Operator, ShowRepeatedSteps),
        ];

    private async Task<DeskResponse> ShowRestoreTasks(DeskRequest request, CancellationToken cancellation)
    {
        List<RestoreNote> notes = [];
        foreach (
            var note in await grains.Restores.Notes(
                request.By,
                request.Organisation,
                request.Context.Words.Language,
                cancellation
            )
        )
        {
            notes.Add(await WithParticipantName(note, request.By, cancellation));
        }

        return await renderer.RenderDeskPage<RestorePage>(request.Context, notes);
    }

    private async Task<DeskResponse> MarkRestoreTaskDone(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await grains.Restores.Answer(
            request.By,
            request.Organisation,
            request.ReadText("oppgave"),
            cancellation
        );
        return refusal is null
            ? DeskResponse.Redirect(request.Context.HomePath, RestoreMessages.Checked)
            : await ShowRestoreTasks(request.WithError(refusal), cancellation);
    }

    private async Task<DeskResponse> ShowRepeatedSteps(DeskRequest request, CancellationToken cancellation)
    {
        var steps = await grains.Restores.Repeated(request.By, request.Context.Words.Language, cancellation);
        return await renderer.RenderDeskPage<RepeatedStepsPage>(request.Context, steps);
    }

    /// <summary>The activity decides whether the caller may know who the participant is.</summary>
    private async Task<RestoreNote> WithParticipantName(RestoreNote note, Caller by, CancellationToken cancellation)
    {
        if (note is not { Activity: { } activity, Registration: { } id })
        {
            return note;
        }

        var registration = await grains.Activity(activity).Registration(by, id, cancellation);
        return registration.Value?.Details?.Name is { } name ? note with { Title = $"{note.Title}: {name}" } : note;
    }
}
