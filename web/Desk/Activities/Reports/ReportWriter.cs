using NetworkBackend.Activities;
using NetworkBackend.Proceedings;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>A page with the form of a report.</summary>
internal interface IReportFormModel : IFormModel<PartText>
{
    ActivityView Activity { get; }
}

/// <summary>The organisers' page, when the form of its report is the one that was sent.</summary>
public sealed record ReportFormModel(ActivityFormModel ActivityPageModel, Form<PartText> Form) : IReportFormModel
{
    public ActivityView Activity => ActivityPageModel.Activity!;
}

/// <summary>Saves the minutes, marks the activity as held with its head count, and publishes the report.</summary>
/// <remarks>
/// Publishing comes last, so an interruption leaves a draft, and the same form can be sent again.
/// </remarks>
internal sealed class ReportWriter(IGrainFactory grains) : ISingleton
{
    public async Task<Outcome<DeskResponse>> Save(
        SubmittedEdit edit,
        IReportFormModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var activity = model.Activity;
        if (!HeadCountFields.AreCountsValid(request))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.NotANumberOfPeople);
        }

        // Only an activity that has been held has a head count.
        var isTakingNotes = IsTakingNotes(request, activity);
        if (isTakingNotes && HeadCountFields.IsChanged(request, activity))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.CountNeedsTheEnd);
        }

        // Not the caller's token after the first step: a browser that leaves must not stop the form halfway.
        var refusal = await SaveMinutes(edit, model, cancellation)
            ?? (isTakingNotes ? null : await MarkAsHeld(request, activity))
            ?? await PublishIfAsked(request, activity.Id);
        if (refusal is not null)
        {
            return refusal;
        }

        await grains.Mailer.LookNow(cancellation);
        var links = request.Context.Links.Activity(activity.Id);
        var page = model is ProceedingsFormModel ? links.Minutes : links.Path;
        return DeskResponse.Redirect(page, SuccessMessageFor(request, activity));
    }

    /// <summary>A draft must not end a running activity, which would tell the public that it is over.</summary>
    private static bool IsTakingNotes(DeskRequest request, ActivityView activity) =>
        !activity.IsOver(request.Context.Site.Now) && !ReportForm.EndsActivity(request);

    private static DeskMessage SuccessMessageFor(DeskRequest request, ActivityView before) =>
        (request.PressedButton, before.State) switch
        {
            (ActivityButtons.PublishReport, _) => ActivityMessages.ReportPublished,
            (_, ActivityState.Reported) => ActivityMessages.ReportUpdated,
            (ActivityButtons.MarkHeld, _) when !before.IsOver(request.Context.Site.Now) =>
                ActivityMessages.EndedWithoutReport,
            _ => ActivityMessages.ReportSaved,
        };

    private async Task<Refusal?> SaveMinutes(SubmittedEdit edit, IReportFormModel model, CancellationToken cancellation)
    {
        var request = edit.MergedRequest;
        var hasConflicts = !request.Context.MergeConflicts.IsEmpty;
        var isChanged =
            model.Form[ReportForm.Text].IsChangedIn(request) || model.Form[ReportForm.Title].IsChangedIn(request);
        if (!hasConflicts && !request.ErasesEarlierVersions && !isChanged)
        {
            return null;
        }

        var text = model.Form.ApplySubmittedChanges(request) with { ErasesEarlier = request.ErasesEarlierVersions };
        var written = await grains
            .Proceedings(model.Activity.Id)
            .Write(request.CreateCommand(), PartId.Minutes, (int)edit.ExpectedVersion, text, cancellation);
        return written.Refusal;
    }

    private async Task<Refusal?> MarkAsHeld(DeskRequest request, ActivityView activity)
    {
        var counted = HeadCountFields.Read(request);
        var isUncounted = counted is { Physical: null, Digital: null } && activity.Counted is null;
        var grain = grains.Activity(activity.Id);
        var command = request.CreateCommand("held");
        if (activity.State is not (ActivityState.Held or ActivityState.Reported))
        {
            var held = await grain.HoldAndAsk(
                command,
                basedOn: null,
                isUncounted ? null : counted,
                CancellationToken.None
            );
            return held.Refusal;
        }

        // A corrected count must not open an evaluation long afterwards.
        var corrected = isUncounted
            ? null
            : await grain.HoldCounted(command, basedOn: null, counted, CancellationToken.None);
        return corrected?.Refusal;
    }

    private async Task<Refusal?> PublishIfAsked(DeskRequest request, ActivityId id)
    {
        if (request.PressedButton != ActivityButtons.PublishReport)
        {
            return null;
        }

        var reported = await grains.Activity(id).Report(request.CreateCommand("report"), null, CancellationToken.None);
        return reported.Refusal;
    }
}
