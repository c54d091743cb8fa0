using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class ShowingASeatInACalendar
{
    [Theory]
    [InlineData(RegistrationState.Registered, CalendarSeat.Seated)]
    [InlineData(RegistrationState.Offered, CalendarSeat.Seated)]
    [InlineData(RegistrationState.Waitlisted, CalendarSeat.Waiting)]
    [InlineData(RegistrationState.Cancelled, CalendarSeat.Left)]
    public void the_seat_follows_the_state_of_the_registration(RegistrationState state, CalendarSeat expected)
    {
        var registration = Opened.RegisterEach(1).Of(1) with { State = state };

        Assert.Equal(expected, CalendarSeats.Classify(registration));
    }

    [Fact]
    public void the_seat_is_unknown_without_a_registration() =>
        Assert.Equal(CalendarSeat.Unknown, CalendarSeats.Classify(registration: null));
}
