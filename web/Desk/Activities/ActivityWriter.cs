using NetworkBackend.Activities;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Saves the form of an activity with one command, after the questions that it raises.</summary>
internal sealed class ActivityWriter(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    /// <summary>The button that says that something unusual is meant.</summary>
    public const string IsMeant = "stemmer";

    public async Task<Outcome<DeskResponse>> Write(Edit edit, ActivityFormModel model, CancellationToken cancellation)
    {
        var request = edit.Request;
        TypedActivity typed = new(edit, model);
        ActivityMistakes mistakes = new(typed);
        var place = await mistakes.CheckPlace(cancellation);
        if (mistakes.ToCorrect(place) is { Length: > 0 } wrong)
        {
            return DeskWords.Unreadable(wrong);
        }

        var unusual = mistakes.ToConfirm(place);
        if (unusual.Length > 0 && !request.Has(IsMeant) && request.At.Conflicts.IsEmpty)
        {
            UnusualInput question = new(unusual, mistakes.CanSkipHolidays);
            return await renderer.Desk<IsItMeantPage>(ChangeQuestion.ContextOf(request), question);
        }

        if (model.Activity is not { } activity)
        {
            var proposal = typed.ToProposal();
            var grain = grains.Activity(request.Made<ActivityId>("act"));
            var saved = proposal.Refusal ?? await grain.Propose(request.Command(), proposal.Value!, cancellation);
            return saved.Select(it => SaveResult.Redirect(request, it));
        }

        var hasDays = typed.Schedule.IsCourse && !IsHalted(activity);
        var lacksDay = hasDays && request.Button == ActivityButtons.Cancel && !request.Has(ScheduleFields.Cancelled);
        if (lacksDay && request.At.Conflicts.IsEmpty)
        {
            return await renderer.Desk<CancelledDayPage>(ChangeQuestion.ContextOf(request), model);
        }

        return await Change(edit, activity, typed, cancellation);
    }

    public static bool IsHalted(ActivityView activity) =>
        activity.State is ActivityState.Postponed or ActivityState.Cancelled;

    private async Task<Outcome<DeskResponse>> Change(
        Edit edit,
        ActivityView activity,
        TypedActivity typed,
        CancellationToken cancellation
    )
    {
        var request = edit.Request;
        var grain = grains.Activity(activity.Id);
        var (change, shape) = typed.ToChange(activity);
        var resumes = IsHalted(activity) && shape.To is not (ActivityShape.Postponed or ActivityShape.Cancelled);

        // An answer must not undo a cancellation that a colleague made while the question was open.
        var isOutdated = request.At.Conflicts.IsEmpty && request.Sent?["versjon"].ToString() != $"{activity.Revision}";
        if (ChangeQuestion.IsDue(request) || (resumes && isOutdated))
        {
            var preview = await grain.PreviewSave(request.By, change, shape, cancellation);
            var halts = request.Button is ActivityButtons.Cancel or ActivityButtons.Postpone;
            if (halts || resumes || preview.Value is { Affected.IsEmpty: false })
            {
                return await preview.Then(Ask);
            }
        }

        var saved = await grain.Save(request.Command(), edit.Expected, change, shape, cancellation);
        if (saved.Refusal?.Code == "activity.no_reason")
        {
            // Somebody can have signed up since the preview.
            request = request.With(saved.Refusal);
            return await (await grain.PreviewSave(request.By, change, shape, cancellation)).Then(Ask);
        }

        return await saved.Then(it => AfterSaving(request, it, cancellation));

        async Task<DeskResponse> Ask(ShapeOutcome outcome)
        {
            var people = await AffectedPeople.Of(request, activity, outcome.Affected, cancellation);
            var unanswered = PendingStep.Unanswered(request);
            ChangePreview model = new(activity, outcome, people, PendingStep.ReasonIn(request.At) ?? shape.Reason);
            return await renderer.Desk<ChangePreviewPage>(ChangeQuestion.ContextOf(unanswered), model);
        }
    }

    /// <summary>Leads to the list of whom to ring, if there is anybody.</summary>
    private async Task<DeskResponse> AfterSaving(
        DeskRequest request,
        ActivityView saved,
        CancellationToken cancellation
    )
    {
        if (saved.Told.IsEmpty && !request.Has(ChangeQuestion.Answer))
        {
            return SaveResult.Redirect(request, saved);
        }

        var told = await AffectedPeople.Of(request, activity: null, saved.Told, cancellation);
        var followUps = await grains.Activity(saved.Id).FollowUps(request.By, told.HasMail, cancellation);

        // The list asks an old session to sign in again, which would hide the result.
        var showsList = followUps.Any(it => it.Kind == FollowUpKind.Change) && !request.By.IsOldSession;
        return SaveResult.Redirect(request, saved, told, showsList);
    }
}
