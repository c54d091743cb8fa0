using NetworkBackend.Activities;
using NetworkBackend.Minutes;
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
    /// <summary>No activity has this revision, so only a repeated command gets past it.</summary>
    private const long NoRevision = -1;

    private const string CountBelowTicks = "activity.count_below_ticks";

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

        if (await WouldPublishUnseenGroupWork(request, activity, cancellation))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.GroupWorkChangedMeanwhile);
        }

        // A refused form returns with its old version, so a draft's count is decided before its minutes are saved.
        var isRunningDraft = !activity.IsOver(request.Context.Site.Now) && !ReportForm.EndsActivity(request);
        var refusal = isRunningDraft
            ? await SaveReport(request, activity) ?? await SaveMinutes(edit, model, cancellation)
            : await SaveMinutes(edit, model, cancellation) ?? await SaveReport(request, activity);
        var links = request.Context.Links.Activity(activity.Id);
        var page = model is MinutesFormModel ? links.Minutes : links.Path;
        if (refusal?.Code == CountBelowTicks && !isRunningDraft)
        {
            // The minutes are saved, so the old form would conflict with them.
            return DeskResponse.Redirect(page, ActivityMessages.OnlyReportTextSaved);
        }

        if (refusal is not null)
        {
            return refusal;
        }

        await grains.Mailer.SendQueuedMail(cancellation);
        return DeskResponse.Redirect(page, SuccessMessageFor(request, activity));
    }

    private static async Task<bool> WouldPublishUnseenGroupWork(
        DeskRequest request,
        ActivityView activity,
        CancellationToken cancellation
    )
    {
        var publishes =
            request.PressedButton == ActivityButtons.PublishReport && activity.State != ActivityState.Reported;
        if (!publishes || !request.HasField(ReportForm.ShownGroupWork))
        {
            return false;
        }

        var digest = await ReportForm.ReadGroupWorkDigest(request.Context, activity.Id, cancellation);
        return request.ReadText(ReportForm.ShownGroupWork) != digest;
    }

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

        var text = ReportForm.ReadText(model.Form, request);
        var written = await grains
            .Minutes(model.Activity.Id)
            .WritePart(request.CreateCommand(), PartId.Minutes, (int)edit.ExpectedVersion, text, cancellation);
        return written.Refusal;
    }

    /// <summary>Is refused as stale if the activity has changed since the form was merged with it.</summary>
    private async Task<Refusal?> SaveReport(DeskRequest request, ActivityView activity)
    {
        var hasConflicts = !request.Context.MergeConflicts.IsEmpty;
        var publishes = request.PressedButton == ActivityButtons.PublishReport;
        ReportStep report = new(HeadCountFields.Read(request), ReportForm.EndsActivity(request), publishes)
        {
            BasedOn = hasConflicts ? NoRevision : activity.Revision,
            ConfirmedFindings = ReportForm.ReadConfirmedFindings(request),
        };

        // Not the caller's token: a browser that leaves must not stop the form halfway.
        var saved = await grains
            .Activity(activity.Id)
            .SaveReport(request.CreateCommand("report"), report, CancellationToken.None);
        return saved.Refusal;
    }
}
