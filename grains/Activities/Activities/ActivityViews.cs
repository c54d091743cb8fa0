using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>The views of an activity and its registrations, depending on the caller's permissions.</summary>
internal static class ActivityViews
{
    public static ActivityView Of(ActivityId id, Activity of, string? reason, Caller by) =>
        new(
            Id: id,
            Revision: of.Revision,
            State: of.State,
            Owner: of.Owner,
            Profile: of.Facts!.Profile,
            Format: of.Format,
            Starts: of.Times.Starts,
            Ends: of.Times.Ends,
            Period: of.Times.Period,
            Programme: of.Facts.Programme,
            Organisers: of.Others.Shown(of.Owner, of.Concerns(by)),
            Pools: PoolViews.Of(of),
            Rules: of.Rules,
            Reason: reason,
            Created: of.Created,
            Changed: of.Changed,
            Sequence: of.Sequence,
            Dated: ActivityRows.Dated(of.Times),
            IsFull: of.Concerns(by)
        )
        {
            Dates = of.Concerns(by) && !of.IsPublic ? of.Dates : [],
            Meeting = of.Organisers.Any(by.MayReadFor) ? of.Facts.Meeting : null,
            Members = of.MemberConsents.Visible(of.Concerns(by)),
            Removals = by.MayReadFor(of.Owner) ? of.Removals : [],
            IsUnlisted = of.Facts.IsUnlisted,
            CertificateAfter = of.CertificateAfter,
            Days = of.Days,
            CourseDays = PlannedDays.OfCourse(of.Facts),
            Welcome = of.Facts.Welcome,
            MovedFrom = of.Facts.MovedFrom,
            SignUpUntil = of.Facts.SignUpUntil,
            SignUpCloses = PlannedDays.SignUpCloses(of.Facts),
            LastStart = PlannedDays.Starts(of.Facts).LastOrDefault(),
            History = of.History,
            Doubts = of.Doubts,
            Declined = of.Mentions.Declined,
        };

    public static RegistrationView Of(Versioned<Activity> of, Registration it, Registrant? who = null) =>
        new(
            Id: it.Id,
            Version: of.Version,
            State: it.State,
            Mode: it.Mode,
            Party: it.Party,
            ShareOf: it.ShareOf,
            Place: of.State.Seats.PlaceOf(it),
            OfferExpires: it.State == RegistrationState.Offered ? it.OfferUntil : null,
            ChooseUntil: it.ChooseUntil,
            Cause: it.Cause,
            Person: who is { IsEntered: false } ? who.Person : null,
            Organisation: who?.Organisation
        )
        {
            Details = who?.Details,
            Days = of.State.DaysOf(it),
            ActivityState = of.State.State,
            Changed = it.Changed,
            IsMuted = it.RepeatOf is not null,
            HasTooFewDays =
                (it.State == RegistrationState.Attended || it.LeftAfterAttending)
                && of.State.CannotCertify(it.Id) is not null,
            MustChoose =
                it.ChooseUntil is not null
                && (it.State == RegistrationState.Offered || of.State.Unanswered == Unanswered.Release),
            Meeting = it
                is { Mode: AttendanceMode.Digital, State: RegistrationState.Registered or RegistrationState.Attended }
                ? of.State.Facts?.Meeting
                : null,
        };
}
