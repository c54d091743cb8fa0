using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>One rule for every cause, and the cause stands in the event.</summary>
public class WithdrawingAndPromoting
{
    private static readonly SeatRules atOnce = SeatRules.Usual with { OfferHours = 0 };
    private static readonly Activity full = OpenWith(new(new(2, []), null, null)).RegisterEach([1, 2, 3, 4]);

    [Theory, InlineData(true, SeatCause.Withdrawal), InlineData(false, SeatCause.Removal)]
    public void cancelling_offers_the_seat_to_the_first_on_the_waiting_list(bool isOwn, SeatCause cause)
    {
        var seated = full.Bookings.CancelRegistration(Id(2), isOwn, Noon).SeatChanges();
        Assert.Equal(
            [(Id(2), RegistrationState.Cancelled, cause), (Id(3), RegistrationState.Offered, cause)],
            seated.Select(it => (it.Registration, it.State, it.Cause))
        );
        Assert.Equal(Noon.AddHours(48), seated[1].OfferUntil);
    }

    [Fact]
    public void a_freed_seat_is_given_at_once_when_offers_are_turned_off()
    {
        var activity = OpenWith(new(new(1, []), null, null), rules: atOnce).RegisterEach([1, 2]);
        Assert.Equal(
            [RegistrationState.Cancelled, RegistrationState.Registered],
            activity.Bookings.CancelRegistration(Id(1), true, Noon).SeatChanges().Select(change => change.State)
        );
    }

    [Fact]
    public void cancelling_a_registration_twice_changes_nothing() =>
        Assert.Equal(
            "so",
            OutcomeCode(
                full.After(it => it.Bookings.CancelRegistration(Id(2), true, Noon))
                    .Bookings.CancelRegistration(Id(2), false, Noon)
            )
        );

    [Fact]
    public void leaving_the_waiting_list_moves_the_others_up_and_seats_nobody()
    {
        var decision = full.Bookings.CancelRegistration(Id(3), true, Noon);
        Assert.Single(decision.SeatChanges());
        Assert.Equal(RegistrationIds(4), full.After(decision).WaitingList());
    }

    [Fact]
    public void declining_an_offer_passes_the_offer_to_the_next_person()
    {
        var offered = full.After(it => it.Bookings.CancelRegistration(Id(2), true, Noon));
        Assert.Equal(
            [(Id(3), RegistrationState.Cancelled), (Id(4), RegistrationState.Offered)],
            offered
                .Bookings.CancelRegistration(Id(3), true, Noon)
                .SeatChanges()
                .Select(it => (it.Registration, it.State))
        );
    }

    [Fact]
    public void registering_again_after_cancelling_goes_to_the_end_of_the_waiting_list()
    {
        var again = full.After(it => it.Bookings.CancelRegistration(Id(3), true, Noon))
            .After(it => it.SignUps.Register(Person(3), Id(30), SeatRequest(), [Id(3)], Noon));
        Assert.Equal(RegistrationIds(4, 30), again.WaitingList());
    }

    [Fact]
    public void added_seats_are_offered_to_the_waiting_list()
    {
        var more = full.Change(new(null, null, null, null, new(new(3, []), null, null), null));
        Assert.Equal(
            [(Id(3), RegistrationState.Offered, SeatCause.MoreSeats)],
            more.SeatChanges().Select(it => (it.Registration, it.State, it.Cause))
        );
    }

    [Fact]
    public void a_cancelled_party_of_four_frees_seats_for_four_waiting_people()
    {
        var activity = OpenWith(new(new(4, []), null, null)).RegisterEach(1, party: 4).RegisterEach([2, 3, 4, 5, 6]);
        Assert.Equal(
            RegistrationIds(2, 3, 4, 5),
            activity
                .Bookings.CancelRegistration(Id(1), true, Noon)
                .SeatChanges()
                .Skip(1)
                .Select(change => change.Registration)
        );
    }

    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void a_seat_freed_in_a_postponed_or_cancelled_activity_is_offered_only_after_resuming(ActivityShape shape)
    {
        var halted = full.Halted(shape);
        var left = halted.Bookings.CancelRegistration(Id(2), true, Noon);
        Assert.Single(left.SeatChanges());
        var back = halted.After(left).Reshape(To(ActivityShape.Physical));
        Assert.Equal(
            [(Id(3), RegistrationState.Offered, SeatCause.Reshaped)],
            back.SeatChanges().Select(it => (it.Registration, it.State, it.Cause))
        );
    }

    [Theory, InlineData(true), InlineData(false)]
    public void cancelling_a_registration_after_the_start_is_refused(bool isOwn)
    {
        Assert.Equal("yes", OutcomeCode(full.Bookings.CancelRegistration(Id(2), isOwn, Starts.AddTicks(-1))));
        Assert.Equal("registration.has_begun", OutcomeCode(full.Bookings.CancelRegistration(Id(2), isOwn, Starts)));
        Assert.Equal("registration.has_begun", OutcomeCode(full.Bookings.CancelRegistration(Id(3), isOwn, Starts)));
        Assert.Equal(
            "registration.has_begun",
            OutcomeCode(full.Held().Bookings.CancelRegistration(Id(2), isOwn, Ends))
        );
        Assert.Equal(
            "so",
            OutcomeCode(
                full.After(it => it.Bookings.CancelRegistration(Id(2), true, Noon))
                    .Bookings.CancelRegistration(Id(2), isOwn, Ends)
            )
        );
    }

    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void a_registration_for_a_postponed_or_cancelled_activity_can_be_cancelled_after_its_date(
        ActivityShape shape
    ) => Assert.Equal("yes", OutcomeCode(full.Halted(shape).Bookings.CancelRegistration(Id(2), true, Ends.AddDays(1))));
}
