using NetworkBackend.Restores;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>The tasks of staff after a restore, and the operators' list of what it repeated.</summary>
internal sealed class RestorePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The button that makes a hidden part public again. The others are named after their tasks.</summary>
    public const string ShowAgainButton = "vis-igjen";

    public const string PartField = "del";
    public const string TextField = "tekst";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("restorePage", "GET", DeskLinks.Routes.AfterRestore, Role.Reader, ShowRestoreTasks),
            new("answerRestore", "POST", DeskLinks.Routes.AfterRestore, Role.Editor, Answer)
            {
                ButtonName = "oppgave",
                AllowedButtonValues = [.. RestoreTaskTypes.All, ShowAgainButton],
                FindPublicTexts = (request, _) =>
                    Task.FromResult<TextsToPublish?>(TextsToPublish.FromFormTexts([], request.ReadText(TextField))),
            },
            new("repeatedStepsPage", "GET", DeskLinks.ForOperator.AfterRestore, Role.Operator, ShowRepeatedSteps),
        ];

    private async Task<DeskResponse> ShowRestoreTasks(DeskRequest request, CancellationToken cancellation)
    {
        List<RestoreNote> notes = [];
        foreach (
            var note in await grains.Restores.ListNotes(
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

    private Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation) =>
        request.ReadText("oppgave") == ShowAgainButton
            ? ShowHiddenPart(request, cancellation)
            : MarkRestoreTaskDone(request, cancellation);

    private async Task<DeskResponse> ShowHiddenPart(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        var text = request.ReadTextOrNull(TextField);
        if (text is null && request.HasField(TextField))
        {
            return await ShowRestoreTasks(request.WithError(words.HiddenTextIsEmpty), cancellation);
        }

        var refusal = await grains.Restores.RepublishHiddenPart(
            request.CreateCommand(),
            request.Organisation,
            request.ReadText(PartField),
            text,
            cancellation
        );
        return refusal switch
        {
            null => DeskResponse.Redirect(request.Context.Links.AfterRestore, RestoreMessages.ShownAgain),
            { Kind: RefusalKind.Stale } => await ShowRestoreTasks(
                request.WithError(words.HiddenPartHasChanged),
                cancellation
            ),
            _ => await ShowRestoreTasks(request.WithError(refusal), cancellation),
        };
    }

    private async Task<DeskResponse> MarkRestoreTaskDone(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await grains.Restores.CompleteTask(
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
        var steps = await grains.Restores.ListReplayedSteps(request.By, request.Context.Words.Language, cancellation);
        return await renderer.RenderDeskPage<RepeatedStepsPage>(request.Context, steps);
    }

    /// <summary>The activity decides whether the caller may know who the participant is.</summary>
    private async Task<RestoreNote> WithParticipantName(RestoreNote note, Caller by, CancellationToken cancellation)
    {
        if (note is not { Activity: { } activity, Registration: { } id })
        {
            return note;
        }

        var registration = await grains.Activity(activity).GetRegistration(by, id, cancellation);
        return registration.Value?.Details?.Name is { } name ? note with { Title = $"{note.Title}: {name}" } : note;
    }
}
