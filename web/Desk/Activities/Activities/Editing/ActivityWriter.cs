using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>Saves the form of an activity with one command, after the questions that it raises.</summary>
internal sealed class ActivityWriter(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    /// <summary>The button that says that something unusual is meant.</summary>
    public const string IsMeant = "stemmer";

    public const string SessionOutside = "activity.session_outside";

    public async Task<Outcome<DeskResponse>> ValidateAndSave(
        SubmittedEdit edit,
        ActivityFormModel model,
        CancellationToken cancellation
    )
    {
        SubmittedActivityForm submitted = new(edit, model);
        var saved = await SaveOrAskForConfirmation(edit, model, submitted, cancellation);
        if (saved.Refusal?.Code != SessionOutside || submitted.Schedule.FindProgrammeLineOutsideTimes() is not { } line)
        {
            return saved;
        }

        var words = edit.MergedRequest.Context.Words;
        return DeskWords.InvalidInputRefusal(
            $"{words.RefusalMessageFor(SessionOutside)} {words.LineOutsideTimesHint(line)}"
        );
    }

    public static bool IsPostponedOrCancelled(ActivityView activity) =>
        activity.State is ActivityState.Postponed or ActivityState.Cancelled;

    private async Task<Outcome<DeskResponse>> SaveOrAskForConfirmation(
        SubmittedEdit edit,
        ActivityFormModel model,
        SubmittedActivityForm submitted,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        ActivityFormValidator validator = new(submitted);
        var place = await validator.FindPlaceProblem(cancellation);
        if (validator.DescribeErrors(place) is { Length: > 0 } wrong)
        {
            return DeskWords.InvalidInputRefusal(wrong);
        }

        var unusual = validator.DescribeWarnings(place);
        if (unusual.Length > 0 && !request.HasField(IsMeant) && request.Context.MergeConflicts.IsEmpty)
        {
            UnusualInputQuestion question = new(unusual, validator.CanSkipHolidays);
            return await renderer.RenderDeskPage<IsItMeantPage>(ChangeQuestion.ContextWithFormNonce(request), question);
        }

        if (model.Activity is not { } activity)
        {
            var proposal = submitted.ToProposal();
            var grain = grains.Activity(request.DeriveId<ActivityId>("act"));
            var saved = proposal.Refusal ?? await grain.Propose(request.CreateCommand(), proposal.Value!, cancellation);
            return saved.Select(it => ActivitySaveFeedback.RedirectAfterSaving(request, it));
        }

        var hasDays = submitted.Schedule.IsCourse && !IsPostponedOrCancelled(activity);
        var lacksDay =
            hasDays && request.PressedButton == ActivityButtons.Cancel && !request.HasField(ScheduleFields.Cancelled);
        if (lacksDay && request.Context.MergeConflicts.IsEmpty)
        {
            return await renderer.RenderDeskPage<CancelledDayPage>(ChangeQuestion.ContextWithFormNonce(request), model);
        }

        return await SaveChanges(edit, activity, submitted, cancellation);
    }

    private async Task<Outcome<DeskResponse>> SaveChanges(
        SubmittedEdit edit,
        ActivityView activity,
        SubmittedActivityForm submitted,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var grain = grains.Activity(activity.Id);
        var change = submitted.ToChange(activity);
        var shape = change.Shape!;
        var resumes =
            IsPostponedOrCancelled(activity) && shape.To is not (ActivityShape.Postponed or ActivityShape.Cancelled);

        // An answer must not undo a cancellation that a colleague made while the question was open.
        var isOutdated =
            request.Context.MergeConflicts.IsEmpty
            && request.FieldsBeforeMerge?["versjon"].ToString() != $"{activity.Revision}";
        if (ChangeQuestion.NeedsAnswer(request) || (resumes && isOutdated))
        {
            var preview = await grain.PreviewEdit(request.By, change, cancellation);
            var halts = request.PressedButton is ActivityButtons.Cancel or ActivityButtons.Postpone;
            if (halts || resumes || preview.Value is { Affected.IsEmpty: false })
            {
                return await preview.Then(Ask);
            }
        }

        var saved = await grain.Edit(request.CreateCommand(), edit.ExpectedVersion, change, cancellation);
        if (saved.Refusal?.Code == "activity.no_reason")
        {
            // Somebody can have signed up since the preview.
            request = request.WithError(saved.Refusal);
            return await (await grain.PreviewEdit(request.By, change, cancellation)).Then(Ask);
        }

        return await saved.Then(it => RedirectAfterSaving(request, it, cancellation));

        async Task<DeskResponse> Ask(ScheduleChangeResult outcome)
        {
            var people = await AffectedPeople.Load(request, activity, outcome.Affected, cancellation);
            var unanswered = PendingStep.WithoutPreviewAnswers(request);
            ChangePreview model = new(
                activity,
                outcome,
                people,
                PendingStep.TypedReason(request.Context) ?? shape.Reason
            );
            return await renderer.RenderDeskPage<ChangePreviewPage>(
                ChangeQuestion.ContextWithFormNonce(unanswered),
                model
            );
        }
    }

    /// <summary>Leads to the list of whom to ring, if there is anybody.</summary>
    private async Task<DeskResponse> RedirectAfterSaving(
        DeskRequest request,
        ActivityView savedActivity,
        CancellationToken cancellation
    )
    {
        if (savedActivity.Told.IsEmpty && !request.HasField(ChangeQuestion.Answer))
        {
            return ActivitySaveFeedback.RedirectAfterSaving(request, savedActivity);
        }

        var affected = await AffectedPeople.Load(request, activity: null, savedActivity.Told, cancellation);
        var followUps = await grains
            .Activity(savedActivity.Id)
            .ListParticipantsToContact(request.By, affected.CanSendMail, cancellation);

        // The list asks an old session to sign in again, which would hide the result.
        var showsList = followUps.Any(it => it.Kind == FollowUpKind.Change) && !request.By.IsOldSession;
        return ActivitySaveFeedback.RedirectAfterSaving(request, savedActivity, affected, showsList);
    }
}
