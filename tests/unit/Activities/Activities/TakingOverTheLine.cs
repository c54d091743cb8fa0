using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// One seat in the place and one over the net, and somebody waits for each; then the place is gone, and there are more
/// seats over the net.
/// </summary>
public class TakingOverTheLine
{
    private static readonly Activity hybrid = OpenWith(new(new(1, []), new(1, []), null), ActivityFormat.Hybrid)
        .RegisterEach([1, 2], AttendanceMode.Digital)
        .RegisterEach([3, 4]);

    [Fact]
    public void going_digital_merges_the_waiting_lists_in_order_of_arrival()
    {
        var digital = hybrid.Reshaped(To(ActivityShape.Digital, digital: 2));
        Assert.Equal(RegistrationState.Offered, digital.Of(2).State);
        Assert.Equal(RegistrationIds(3, 4), digital.WaitingList(AttendanceMode.Digital));
    }

    [Fact]
    public void going_digital_with_enough_seats_empties_the_waiting_lists()
    {
        var digital = hybrid.Reshaped(To(ActivityShape.Digital, digital: 4));
        Assert.Equal(
            [
                RegistrationState.Registered,
                RegistrationState.Offered,
                RegistrationState.Registered,
                RegistrationState.Registered,
            ],
            digital.Seats.All.Values.Select(it => it.State)
        );
    }

    [Fact]
    public void going_digital_offers_a_free_seat_to_the_person_who_waited_longest()
    {
        var left = hybrid
            .After(it => it.Bookings.CancelRegistration(Id(3), true, Noon))
            .After(it => it.Bookings.CancelRegistration(Id(4), true, Noon))
            .RegisterEach([5, 6]);
        Assert.Equal(RegistrationState.Waitlisted, left.Of(6).State);
        var digital = left.Reshaped(To(ActivityShape.Digital, digital: 2));
        Assert.Equal(RegistrationState.Offered, digital.Of(2).State);
    }
}
