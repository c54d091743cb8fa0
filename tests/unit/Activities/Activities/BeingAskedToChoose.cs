using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Three seats in the place are two; who came last gave way, and has a week to choose.</summary>
public class BeingAskedToChoose
{
    private static readonly Activity full = OpenWith(new(new(3, []), null, null)).RegisterEach([1, 2, 3]);
    private static readonly DateTimeOffset end = Noon.AddDays(7);

    [Fact]
    public void choosing_a_mode_clears_the_choice_deadline_and_is_idempotent()
    {
        var chosen = Smaller().After(it => it.Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Physical, Noon));
        Assert.Null(chosen.Of(3).ChooseUntil);
        Assert.Equal("so", OutcomeCode(chosen.Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Physical, Noon)));
        Assert.Equal("so", OutcomeCode(chosen.ApplyDueChanges(end)));
    }

    [Fact]
    public void by_default_a_participant_without_a_choice_stays_on_the_waiting_list_after_the_deadline()
    {
        Assert.Equal(end, Smaller().NextAutomaticChangeAt);
        Assert.Equal("so", OutcomeCode(Smaller().ApplyDueChanges(end.AddTicks(-1))));
        var kept = Smaller().After(it => it.ApplyDueChanges(end));
        Assert.Equal((RegistrationState.Waitlisted, null), (kept.Of(3).State, kept.Of(3).ChooseUntil));
        Assert.Equal("so", OutcomeCode(kept.ApplyDueChanges(end)));
    }

    [Fact]
    public void with_the_release_option_participants_without_a_choice_lose_their_seats_at_the_deadline()
    {
        var digital = full.Reshaped(To(ActivityShape.Digital, digital: 2) with { Unanswered = Unanswered.Release })
            .After(it => it.Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Digital, Noon));
        Assert.Equal(
            [
                (Id(1), RegistrationState.Cancelled, SeatCause.NotChosen),
                (Id(2), RegistrationState.Cancelled, SeatCause.NotChosen),
                (Id(3), RegistrationState.Offered, SeatCause.NotChosen),
            ],
            digital.ApplyDueChanges(end).SeatChanges().Select(it => (it.Registration, it.State, it.Cause))
        );
    }

    [Fact]
    public void the_choice_deadline_is_never_later_than_the_start_of_the_activity()
    {
        var late = Starts.AddDays(-2);
        Assert.Equal(Starts, full.Reshaped(To(ActivityShape.Digital), late).Of(1).ChooseUntil);
    }

    [Fact]
    public void postponing_the_activity_clears_all_choice_deadlines()
    {
        var halted = Smaller().Halted();
        Assert.All(halted.Seats.All.Values, it => Assert.Null(it.ChooseUntil));
        Assert.Equal("so", OutcomeCode(halted.ApplyDueChanges(end)));
    }

    /// <summary>Yes to a seat is a choice: whoever took it does not lose it for not having chosen.</summary>
    [Fact]
    public void accepting_an_offered_seat_clears_the_choice_deadline()
    {
        var offered = Smaller(Unanswered.Release)
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon.AddDays(6)));
        var accepted = offered.After(it => it.Bookings.AcceptSeatOffer(Id(3), Noon.AddDays(6)));
        Assert.Null(accepted.Of(3).ChooseUntil);
        Assert.Equal("so", OutcomeCode(accepted.ApplyDueChanges(end)));
    }

    [Fact]
    public void a_seat_offer_can_still_be_accepted_at_the_choice_deadline()
    {
        var offered = Smaller(Unanswered.Release)
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon.AddDays(6)));
        Assert.Equal("so", OutcomeCode(offered.ApplyDueChanges(end)));
        Assert.Equal("yes", OutcomeCode(offered.Bookings.AcceptSeatOffer(Id(3), end)));
    }

    /// <summary>Who was told that not answering costs nothing, has as long as all others once it does.</summary>
    [Fact]
    public void switching_to_the_release_option_restarts_the_choice_deadline()
    {
        var late = end.AddMinutes(-1);
        var change = To(ActivityShape.Digital, digital: 9) with { Unanswered = Unanswered.Release };
        var again = full.Reshaped(To(ActivityShape.Digital))
            .After(it => it.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
            .Reshaped(change, late);
        Assert.Equal([null, late.AddDays(7), late.AddDays(7)], again.Seats.All.Values.Select(it => it.ChooseUntil));
        Assert.Equal("so", OutcomeCode(again.ApplyDueChanges(end)));
        Assert.Equal("so", OutcomeCode(again.Reshape(change, late)));
    }

    private static Activity Smaller(Unanswered unanswered = Unanswered.Keep) =>
        full.Reshaped(To(ActivityShape.Physical, 2) with { Unanswered = unanswered });
}
