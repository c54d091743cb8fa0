using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Three seats, one of them held for kbt: two people have the others, the third waits, and kbt's own has its seat.
/// </summary>
public class KeepingHeldSeats
{
    private static readonly Activity held = OpenWith(new(new(3, [new(Kbt, 1)]), null, ReleaseOfShares))
        .RegisterEach([1, 2, 3])
        .RegisterEach(4, shareOf: Kbt);

    [Fact]
    public void rescheduling_moves_the_release_of_reserved_seats_by_the_same_amount()
    {
        var moved = held.Reshaped(To(ActivityShape.Physical).At(Starts.AddDays(30)));
        Assert.Equal(ReleaseOfShares.Instant!.Value.AddDays(30), moved.SeatsReservedUntil);
        Assert.Equal(1, Assert.Single(moved.Seats.Physical!.Plan.Shares).Seats);
        Assert.Equal(RegistrationState.Registered, moved.Of(4).State);
    }

    /// <summary>It was refused, because the seats were held beyond the beginning.</summary>
    [Fact]
    public void rescheduling_to_next_week_keeps_the_seats_reserved_until_an_earlier_release()
    {
        var sooner = held.Reshaped(To(ActivityShape.Physical).At(Noon.AddDays(8)));
        Assert.Equal(Noon.AddDays(4), sooner.SeatsReservedUntil);
        Assert.Equal(RegistrationState.Waitlisted, sooner.Of(3).State);
    }

    [Fact]
    public void reserved_seats_still_apply_after_the_activity_goes_digital()
    {
        var digital = held.Reshaped(To(ActivityShape.Digital) with { Digital = new(3, [new(Kbt, 1)]) });
        Assert.Equal(
            [
                RegistrationState.Registered,
                RegistrationState.Registered,
                RegistrationState.Waitlisted,
                RegistrationState.Registered,
            ],
            Enumerable.Range(1, 4).Select(it => digital.Of(it).State)
        );
    }

    [Fact]
    public void the_reserved_count_includes_only_reserved_seats_not_yet_taken()
    {
        Assert.Equal(0, held.Seats.Physical!.Reserved);
        Assert.Equal(1, held.After(it => it.Bookings.CancelRegistration(Id(4), true, Noon)).Seats.Physical!.Reserved);
    }
}
