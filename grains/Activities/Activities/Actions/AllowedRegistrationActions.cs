using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities.Actions;

/// <summary>What a caller who may manage a registration can do with it now, according to the decisions. Pure.</summary>
/// <param name="day">The day of a course to record attendance for; null for the current one.</param>
internal sealed class AllowedRegistrationActions(Activity activity, Caller by, DateOnly? day, DateTimeOffset now)
{
    public bool ChecksInAddedPeople =>
        activity.Attendance.CheckTakesAttendance(day, now) is null && !activity.Schedule.IsBetweenDays(now);

    public ImmutableArray<RegistrationAction> For(RegistrationId id, bool isOwn = false, bool waitsForCall = false) =>
        activity.Seats.FindRegistration(id) is { } registration
            ? [.. Enum.GetValues<RegistrationAction>().Where(it => Allows(it, registration, isOwn, waitsForCall))]
            : [];

    private bool Allows(RegistrationAction action, Registration registration, bool isOwn, bool waitsForCall) =>
        action switch
        {
            RegistrationAction.AcceptOffer => HasEffect(
                activity.Bookings.AcceptSeatOffer(registration.Id, now, waitsForCall)
            ),

            // Confirming would not take an offered seat, while accepting answers both questions.
            RegistrationAction.Confirm => registration.State != RegistrationState.Offered
                && HasEffect(activity.Bookings.ChooseAttendanceMode(registration.Id, registration.Mode, now)),
            RegistrationAction.SwitchMode => CanAskForSeats(
                activity.Bookings.ChooseAttendanceMode(registration.Id, Activity.OppositeMode(registration.Mode), now)
            ),
            RegistrationAction.Resize => CanAskForSeats(
                activity.Bookings.ResizeParty(registration.Id, registration.Party + 1, now)
            ),
            RegistrationAction.Cancel => HasEffect(
                activity.Bookings.CancelOrUndoRegistration(registration.Id, isOwn, now)
            ),
            RegistrationAction.CheckIn => HasEffect(
                activity.Attendance.RecordAttendance(by, registration.Id, now, day)
            ),
            RegistrationAction.UndoCheckIn => HasEffect(activity.Attendance.RevertAttendance(by, registration.Id, day)),
            _ => false,
        };

    /// <summary>Whether there is room is decided when somebody asks, and the refusal explains it.</summary>
    private static bool CanAskForSeats(Decision<ActivityEvent> decision) =>
        decision.Refusal is null
        || decision.Refusal == ActivityRefusals.ModeFull
        || decision.Refusal == ActivityRefusals.GroupFull
        || decision.Refusal == ActivityRefusals.PartyTooLarge;

    private static bool HasEffect(Decision<ActivityEvent> decision) => !decision.Events.IsDefaultOrEmpty;
}
