using NetworkBackend.Activities;
using NetworkBackend.Activities.Seating;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>The waiting list by itself: one free seat, and one person who waits.</summary>
public class FillingFreeSeats
{
    private static readonly Registration waiting = new(
        Id(1),
        Seats.None.NextOrder,
        AttendanceMode.Physical,
        Party: 1,
        ShareOf: null,
        RegistrationState.Waitlisted,
        SeatCause.Free
    );

    private static readonly Seats seats = Seats.None.WithPoolPlans(new(1, []), null).WithRegistration(waiting);

    [Fact]
    public void an_offer_ends_when_the_activity_starts()
    {
        Waitlist waitlist = new(seats, SeatRules.Usual with { OfferHours = 48 }, Opened.Timeline);

        Decision<ActivityEvent> filled = waitlist.FillFreeSeats(SeatCause.MoreSeats, Starts.AddHours(-1));

        var offer = Assert.Single(filled.SeatChanges());
        Assert.Equal(RegistrationState.Offered, offer.State);
        Assert.Equal(Starts, offer.OfferUntil);
    }

    [Fact]
    public void a_postponed_activity_gives_no_seats()
    {
        var postponed = Opened.Timeline with { HaltState = ActivityHaltState.Postponed };
        Waitlist waitlist = new(seats, SeatRules.Usual, postponed);

        Assert.Empty(waitlist.FillFreeSeats(SeatCause.MoreSeats, Noon));
    }

    [Fact]
    public void a_late_newcomer_does_not_pass_somebody_who_waits()
    {
        Waitlist waitlist = new(seats, SeatRules.Usual, Opened.Timeline);
        var newcomer = waiting with { Id = Id(2), Order = seats.NextOrder };

        Assert.True(waitlist.MustWait(newcomer, Starts));
    }
}
