using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities.Participants;

/// <summary>Registrations as callers get them. Each has the person only if a registrant is given.</summary>
internal static class RegistrationViews
{
    /// <summary>The event log does not show every erasure, so a caller that finds no registrant marks it.</summary>
    public static RegistrationView AsErased(this RegistrationView view) =>
        view with
        {
            IsErased = true,
            DetailsUntil = null,
        };

    extension(Versioned<Activity> activity)
    {
        public RegistrationView ToView(Registration registration, Registrant? registrant = null) =>
            ActivityViews.Of(activity, registration, registrant) with
            {
                DetailsUntil = activity.State.Retention.ErasureTimeOf(registration),
                IsErased = activity.State.AreRegistrantsForgotten || registration.Cause == SeatCause.Erased,
                IsAddedLate = registration.IsAddedLate,
                HasNewCalendarAddress = registration.LinksReplacedAt is not null,
            };

        public RegistrationView ToView(RegistrationId id, Registrant? registrant = null) =>
            activity.ToView(activity.State.Seats.FindRegistration(id)!, registrant);

        /// <summary>The answer to entering somebody who is registered already.</summary>
        public Outcome<RegistrationView> AlreadyRegisteredOutcome(Registration registration, Registrant? registrant) =>
            activity.ToView(registration, registrant) with
            {
                WasThere = true,
            };

        /// <summary>A refused entry, with the registration that stands in its way.</summary>
        public Outcome<RegistrationView> RefusalWithExistingRegistration(
            Refusal refusal,
            Registration registration,
            Registrant? registrant
        )
        {
            Refusal[] aboutIds = [ActivityRefusals.OtherName, ActivityRefusals.OtherId, ActivityRefusals.IdsMoved];
            var view = activity.ToView(registration, registrant) with { HasOtherId = aboutIds.Contains(refusal) };
            return new(view, refusal, Position: 0, Replayed: false);
        }
    }
}
