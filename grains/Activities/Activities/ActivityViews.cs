using NetworkBackend.Activities.Seating;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Activities;

/// <summary>The views of an activity and its registrations, depending on the caller's permissions.</summary>
internal static class ActivityViews
{
    /// <summary>Null for an unlisted activity, unless the caller works for one of its organisers.</summary>
    public static ActivityView? HideIfUnlisted(ActivityView? view, Activity activity, Caller by)
    {
        var isHidden = view is { IsUnlisted: true } && !activity.OwnerAndAcceptedCentres.Any(by.MayReadFor);
        return isHidden ? null : view;
    }

    public static ActivityView Of(ActivityId id, Activity activity, string? reason, Caller by) =>
        new(
            Id: id,
            Revision: activity.Revision,
            State: activity.State,
            Owner: activity.Owner,
            Profile: activity.Facts!.Profile,
            Format: activity.Format,
            Starts: activity.Times.Starts,
            Ends: activity.Times.Ends,
            Period: activity.Times.Period,
            Programme: activity.Facts.Programme,
            Organisers: activity.CoOrganiserConsents.VisibleConsentsIncludingOwner(
                activity.Owner,
                activity.IsOrganiserOrInvitee(by)
            ),
            Pools: PoolViews.Of(activity),
            Rules: activity.SeatRules,
            Reason: reason,
            Created: activity.Created,
            Changed: activity.Changed,
            Sequence: activity.Sequence,
            Dated: ActivityRows.SortDate(activity.Times),
            IsFull: activity.IsOrganiserOrInvitee(by)
        )
        {
            Dates = activity.IsOrganiserOrInvitee(by) && !activity.IsPublic ? activity.DatePoll.Dates : [],
            Meeting = activity.OwnerAndAcceptedCentres.Any(by.MayReadFor) ? activity.Facts.Meeting : null,
            Members = activity.MemberConsentsIncludingOwner.VisibleConsents(activity.IsOrganiserOrInvitee(by)),
            Removals = by.MayReadFor(activity.Owner) ? activity.Networks.Removals : [],
            IsUnlisted = activity.Facts.IsUnlisted,
            CertificateAfter = activity.Certification.DaysRequired,
            Days = activity.Timeline.DaysIfMultiDay,
            CourseDays = PlannedDays.CourseDays(activity.Facts),
            Welcome = activity.Facts.Welcome,
            MovedFrom = activity.Facts.MovedFrom,
            SignUpUntil = activity.Facts.SignUpUntil,
            SignUpCloses = PlannedDays.SignUpClosesAt(activity.Facts),
            LastStart = PlannedDays.DayStartTimes(activity.Facts).LastOrDefault(),
            Counted = activity.Reporting.HeadCount,
            PeriodEnds = PlannedDays.EndOfPeriod(activity.Times),
            History = activity.CourseHistory,
            Doubts = activity.ScheduleDoubts,
            Declined = activity.Mentions.Declined,
            UnseenEvents = activity.Notices.UnseenBy(by.Organisation),
            LastShapeChange = LastShapeChangeOf(activity),
        };

    public static RegistrationView Of(
        Versioned<Activity> activity,
        Registration registration,
        Registrant? registrant = null
    ) =>
        new(
            Id: registration.Id,
            Version: activity.Version,
            State: registration.State,
            Mode: registration.Mode,
            Party: registration.Party,
            ShareOf: registration.ShareOf,
            Place: activity.State.Seats.WaitlistPosition(registration),
            OfferExpires: registration.State == RegistrationState.Offered ? registration.OfferUntil : null,
            ChooseUntil: registration.ChooseUntil,
            Cause: registration.Cause,
            Person: registrant is { IsEnteredByName: false } ? registrant.Person : null,
            Organisation: registrant?.Organisation
        )
        {
            Details = registrant?.Details,
            Days = activity.State.Timeline.DaysAttendedBy(registration),
            ActivityState = activity.State.State,
            Changed = registration.Changed,
            IsMuted = registration.RepeatOf is not null,
            HasTooFewDays =
                (registration.State == RegistrationState.Attended || registration.LeftAfterAttending)
                && activity.State.Certification.CheckCanCertify(registration.Id) is not null,
            MustChoose =
                registration.ChooseUntil is not null
                && (
                    registration.State == RegistrationState.Offered
                    || activity.State.UnansweredChoiceRule == Unanswered.Release
                ),
            Meeting = registration
                is { Mode: AttendanceMode.Digital, State: RegistrationState.Registered or RegistrationState.Attended }
                ? activity.State.Facts?.Meeting
                : null,
        };

    private static LastScheduleChange? LastShapeChangeOf(Activity activity)
    {
        if (activity is not { LastFormatChangeEffects: { } effects, FormatChanges: [.., var last] })
        {
            return null;
        }

        var resumes = effects.IsResumed && activity.HaltState == ActivityHaltState.None;
        return new(last.At, effects.MovesStart, effects.DropsDay, resumes);
    }
}
