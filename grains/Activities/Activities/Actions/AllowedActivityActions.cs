using NetworkBackend.Activities.Access;
using NetworkBackend.Centres;
using NetworkBackend.Deadlines;

namespace NetworkBackend.Activities.Actions;

/// <summary>
/// What a caller can do with an activity now. It asks the decisions, so that no page needs a copy of a rule. Pure.
/// </summary>
internal sealed class AllowedActivityActions(Activity activity, OrganiserCommandChecks checks, DateTimeOffset now)
{
    private const string AnyText = "text";

    private bool IsOwnerClosed => checks.ClosedCentreIds.Contains(activity.Owner);

    private Caller By => checks.By;

    private bool IsOrganiser => activity.CheckIsOrganiser(By) is null;

    /// <summary>An operator has no organisation, and can answer for any.</summary>
    private IEnumerable<OrganisationId> OwnOrganisations =>
        By.Organisation is { } ownOrganisation ? [ownOrganisation] : activity.OrganisersAndInvitees;

    public ImmutableArray<ActivityAction> List() => [.. Enum.GetValues<ActivityAction>().Where(Allows)];

    public ImmutableArray<DateOnly> ListCancellableDays()
    {
        var days = Allows(ActivityAction.Replan) ? PlannedDays.CourseDays(activity.Facts!) : [];
        return [.. days.Select(it => it.Day).Where(it => activity.Schedule.WithoutDay(it, now).Succeeded)];
    }

    private bool Allows(ActivityAction action) =>
        action switch
        {
            ActivityAction.Organise => IsOrganiser,
            ActivityAction.Replan => IsOrganiser && EditNothing().Refusal != ActivityRefusals.IsOver,
            ActivityAction.ProposeDates => activity.ReplaceProposedDates(By, []).Refusal is null,
            ActivityAction.AnswerDates => OwnOrganisations.Any(it =>
                activity.RecordSuitableDates(By, it, []).Refusal is null
            ),
            ActivityAction.Accept => OwnOrganisations
                .Except(activity.PubliclyShownOrganisers)
                .Any(it => CanAnswer(it, agrees: true)),
            ActivityAction.Leave => OwnOrganisations.Any(it => CanAnswer(it, agrees: false)),
            ActivityAction.Publish => CanPublish(),
            ActivityAction.OpenSignUp => HasEffect(activity.OpenRegistration(By, basedOn: null, now)),
            ActivityAction.EnterHours => !activity.Schedule.IsPast(now)
                && activity.OpenRegistration(By, basedOn: null, now).Refusal == ActivityRefusals.NeedsTimes,
            ActivityAction.Cancel => CanChangeTo(ActivityShape.Cancelled, ActivityHaltState.Cancelled),
            ActivityAction.Postpone => CanChangeTo(ActivityShape.Postponed, ActivityHaltState.Postponed),
            ActivityAction.Resume => CanChangeTo(
                Enum.Parse<ActivityShape>(activity.Format.ToString()),
                ActivityHaltState.None
            ),
            ActivityAction.AddParticipant => new ParticipantAccess(activity, By).RegisterByNameRefusal is null
                && activity.SignUps.CheckSignUpIsOpen(By, now) is null
                && ClosedOrganisers.CheckTakesParticipants(activity, IsOwnerClosed, now) is null,
            ActivityAction.SendMessage => activity.SendMessageToParticipants(By, AnyText, now).Refusal is null,
            ActivityAction.MakeDoorLink => activity.CheckIn.CreateCheckInLink(By, AnyText, now).Refusal is null,
            ActivityAction.Report => CanPublishReport(),
            ActivityAction.Copy => CanCopy(),
            ActivityAction.RemoveOrganiser => OrganiserRemovals.CheckIsOwner(activity, By) is null,
            _ => false,
        };

    private Decision<ActivityEvent> EditNothing() =>
        activity.Edit(By, basedOn: null, ActivityChange.None, ActivityContext.Empty, now);

    private bool CanAnswer(OrganisationId organisation, bool agrees) =>
        HasEffect(activity.AnswerInAllRoles(By, organisation, agrees, checks.Venues, now));

    /// <summary>Leaves out the rules about networks and venues, which the same request can satisfy.</summary>
    private bool CanChangeTo(ActivityShape shape, ActivityHaltState result)
    {
        if (activity.HaltState == result)
        {
            return false;
        }

        ScheduleChange change = new(
            shape,
            Physical: null,
            Digital: null,
            Starts: null,
            Ends: null,
            Unanswered.Keep,
            AnyText
        );
        var decision = activity.DecideScheduleChange(By, basedOn: null, change, AnyText, now, checks.Venues);
        return decision.RefuseIfCentreClosed(checks.ClosedCentreIds, activity.OrganisationsJoining).Refusal is null;
    }

    /// <summary>The same request can bring the times and the network, but not the consent of a host.</summary>
    private bool CanPublish()
    {
        var decision = checks.EnforceAndAddNotifications(
            activity,
            activity.ConfirmAndPublish(By, basedOn: null, now),
            now
        );
        return decision.Refusal is null
            || decision.Refusal == ActivityRefusals.NeedsTimes
            || decision.Refusal == MemberActivityRefusals.NoNetwork;
    }

    private bool CanPublishReport()
    {
        ReportStep report = new(new HeadCount(Physical: null, Digital: null), Publishes: true);
        return activity.SaveReport(By, report, now).Refusal is null;
    }

    private bool CanCopy()
    {
        ActivityCopyRequest again = new(new Moment(now, Local: null), Ends: null, Owner: null);
        return activity.PlanCopy(By, again).Refusal is null;
    }

    private bool HasEffect(Decision<ActivityEvent> decision) =>
        !decision.Events.IsDefaultOrEmpty && checks.EnforceAndAddNotifications(activity, decision, now).Refusal is null;
}
