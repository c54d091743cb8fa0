using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities.Participants;

/// <summary>Registrations as callers get them. Each has the person only if a registrant is given.</summary>
internal static class RegistrationViews
{
    extension(Versioned<Activity> activity)
    {
        public RegistrationView ToView(Registration registration, Registrant? who = null) =>
            ActivityViews.Of(activity, registration, who) with
            {
                DetailsUntil = activity.State.ErasureTimeOf(registration),
                IsAddedLate = registration.IsAddedLate,
                IsFromForm = registration.IsFromForm,
            };

        public RegistrationView ToView(RegistrationId id, Registrant? who = null) =>
            activity.ToView(activity.State.Seats.FindRegistration(id)!, who);

        /// <summary>The answer to entering somebody who is registered already.</summary>
        public Outcome<RegistrationView> AlreadyRegisteredOutcome(Registration registration, Registrant? who) =>
            activity.ToView(registration, who) with
            {
                WasThere = true,
            };

        /// <summary>A refused entry, with the registration that stands in its way.</summary>
        public Outcome<RegistrationView> RefusalWithExistingRegistration(
            Refusal refusal,
            Registration registration,
            Registrant? who
        )
        {
            Refusal[] aboutIds = [ActivityRefusals.OtherName, ActivityRefusals.OtherId, ActivityRefusals.IdsMoved];
            var view = activity.ToView(registration, who) with { HasOtherId = aboutIds.Contains(refusal) };
            return new(view, refusal, Position: 0, Replayed: false);
        }
    }
}
