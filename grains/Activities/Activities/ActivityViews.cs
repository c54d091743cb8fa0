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

    public static RegistrationView Of(Versioned<Activity> of, Registration registration, Registrant? who = null) =>
        new(
            Id: registration.Id,
            Version: of.Version,
            State: registration.State,
            Mode: registration.Mode,
            Party: registration.Party,
            ShareOf: registration.ShareOf,
            Place: of.State.Seats.PlaceOf(registration),
            OfferExpires: registration.State == RegistrationState.Offered ? registration.OfferUntil : null,
            ChooseUntil: registration.ChooseUntil,
            Cause: registration.Cause,
            Person: who is { IsEntered: false } ? who.Person : null,
            Organisation: who?.Organisation
        )
        {
            Details = who?.Details,
            Days = of.State.DaysOf(registration),
            ActivityState = of.State.State,
            Changed = registration.Changed,
            IsMuted = registration.RepeatOf is not null,
            HasTooFewDays =
                (registration.State == RegistrationState.Attended || registration.LeftAfterAttending)
                && of.State.CannotCertify(registration.Id) is not null,
            MustChoose =
                registration.ChooseUntil is not null
                && (registration.State == RegistrationState.Offered || of.State.Unanswered == Unanswered.Release),
            Meeting = registration
                is { Mode: AttendanceMode.Digital, State: RegistrationState.Registered or RegistrationState.Attended }
                ? of.State.Facts?.Meeting
                : null,
        };
}
