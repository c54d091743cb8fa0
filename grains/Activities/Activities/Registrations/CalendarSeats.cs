using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>What a participant's own calendar says of their seat. Pure.</summary>
internal static class CalendarSeats
{
    /// <param name="registration">Null if the calendar's code belongs to none.</param>
    public static CalendarSeat Classify(Registration? registration) =>
        registration switch
        {
            null => CalendarSeat.Unknown,
            { IsShownAsSeated: true } => CalendarSeat.Seated,
            { State: RegistrationState.Cancelled } => CalendarSeat.Left,
            _ => CalendarSeat.Waiting,
        };
}
