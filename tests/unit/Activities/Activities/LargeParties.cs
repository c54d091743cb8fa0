using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Four seats that one each has, a party of three in front of the line, and many alone behind it.</summary>
public class LargeParties
{
    [Fact]
    public void a_large_party_stays_first_on_the_waiting_list_while_smaller_parties_pass()
    {
        var passed = Begin(3).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal(RegistrationState.Registered, passed.Of(6).State);
        Assert.Equal(1, passed.Seats.WaitlistPosition(passed.Of(5)));
    }

    [Theory, InlineData(0), InlineData(1), InlineData(2)]
    public void free_seats_are_kept_for_a_large_party_after_the_maximum_number_of_passes(int most)
    {
        var activity = Begin(most);
        foreach (var leaves in Enumerable.Range(1, most))
        {
            activity = activity.After(current => current.Bookings.CancelRegistration(Id(leaves), true, Noon));
        }

        Assert.Equal(
            most,
            activity.Seats.All.Values.Count(registration => registration.Order > 5 && registration.BlocksSeatsForOthers)
        );
        var kept = activity.After(current => current.Bookings.CancelRegistration(Id(most + 1), true, Noon));
        Assert.Equal(
            most,
            kept.Seats.All.Values.Count(registration => registration.Order > 5 && registration.BlocksSeatsForOthers)
        );
        Assert.Equal(1, kept.Seats.Physical!.FreeSeatsFor(kept.Of(5)));
    }

    [Fact]
    public void a_large_party_is_seated_once_enough_seats_have_been_kept()
    {
        var kept = Begin(0)
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon))
            .After(it => it.Bookings.CancelRegistration(Id(2), true, Noon));
        var seated = kept.Bookings.CancelRegistration(Id(3), true, Noon).SeatChanges();
        Assert.Equal(
            [(Id(3), RegistrationState.Cancelled), (Id(5), RegistrationState.Registered)],
            seated.Select(it => (it.Registration, it.State))
        );
    }

    [Fact]
    public void a_new_registration_cannot_take_seats_kept_for_a_large_party()
    {
        var kept = Begin(0).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal(RegistrationState.Waitlisted, kept.RegisterEach(20).Of(20).State);
    }

    [Fact]
    public void kept_seats_go_to_the_next_in_line_when_a_large_party_cancels()
    {
        var kept = Begin(0).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal(
            RegistrationIds(5, 6),
            kept.Bookings.CancelRegistration(Id(5), true, Noon).SeatChanges().Select(it => it.Registration)
        );
    }

    [Fact]
    public void a_party_larger_than_the_capacity_does_not_block_the_waiting_list()
    {
        var smaller = Begin(0).Reshaped(To(ActivityShape.Physical, 2));
        Assert.Equal(RegistrationIds(3, 4, 5), smaller.WaitingList().Take(3));
        var left = smaller
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon))
            .After(it => it.Bookings.CancelRegistration(Id(2), true, Noon))
            .After(it => it.Bookings.CancelRegistration(Id(3), true, Noon));
        Assert.Equal(RegistrationState.Registered, left.Of(6).State);
        Assert.Equal(RegistrationState.Waitlisted, left.Of(5).State);
    }

    [Fact]
    public void the_pass_count_restarts_for_the_next_large_party_in_line()
    {
        var activity = Begin(1)
            .RegisterEach(20, party: 3)
            .RegisterEach([21, 22])
            .After(current => current.Bookings.CancelRegistration(Id(1), true, Noon))
            .After(current => current.Bookings.CancelRegistration(Id(5), true, Noon));
        Assert.Equal(RegistrationState.Waitlisted, activity.Of(20).State);
        activity = activity.After(current => current.Bookings.CancelRegistration(Id(2), true, Noon));
        Assert.Equal(RegistrationState.Registered, activity.Of(7).State);
    }

    /// <summary>What was kept for them is free for others the moment that they may be passed again.</summary>
    [Fact]
    public void raising_the_pass_limit_immediately_seats_the_next_smaller_party()
    {
        var kept = Begin(0).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        var eased = kept.Change(new(null, null, null, null, null, kept.SeatRules with { MostPasses = 1 }));
        Assert.Equal(
            [(Id(6), RegistrationState.Registered, SeatCause.MoreSeats)],
            eased.SeatChanges().Select(it => (it.Registration, it.State, it.Cause))
        );
        Assert.Equal(
            "so",
            OutcomeCode(
                kept.After(eased).Change(new(null, null, null, null, null, kept.SeatRules with { MostPasses = 1 }))
            )
        );
    }

    private static Activity Begin(int mostPasses) =>
        OpenWith(new(new(4, []), null, null), rules: SeatRules.Usual with { OfferHours = 0, MostPasses = mostPasses })
            .RegisterEach([1, 2, 3, 4])
            .RegisterEach(5, party: 3)
            .RegisterEach([6, 7, 8, 9]);
}
