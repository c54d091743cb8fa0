using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Four seats: a group of two, one alone, and a group of three that waits.</summary>
public class ChangingAGroup
{
    private static readonly Activity full = OpenWith(new(new(4, []), null, null))
        .RegisterEach(1, party: 2)
        .RegisterEach(2)
        .RegisterEach(3, party: 3);

    [Fact]
    public void a_growing_party_keeps_its_seats_and_can_take_only_free_ones()
    {
        var grown = full.After(it => it.Bookings.ResizeParty(Id(2), 2, Noon));
        Assert.Equal(
            (2, RegistrationState.Registered, 4),
            (grown.Of(2).Party, grown.Of(2).State, grown.Seats.Physical!.Taken)
        );
        Assert.Equal("registration.group_full", OutcomeCode(grown.Bookings.ResizeParty(Id(2), 3, Noon)));
        Assert.Equal("registration.party_too_large", OutcomeCode(grown.Bookings.ResizeParty(Id(2), 5, Noon)));
    }

    [Theory]
    [InlineData(3, "yes")]
    [InlineData(4, "registration.party_too_large")]
    public void a_party_cannot_exceed_the_maximum_size_although_seats_are_free(int party, string outcome)
    {
        var roomy = OpenWith(new(new(20, []), null, null), rules: SeatRules.Usual with { LargestParty = 3 })
            .RegisterEach(1);
        Assert.Equal(outcome, OutcomeCode(roomy.Bookings.ResizeParty(Id(1), party, Noon)));
    }

    [Fact]
    public void seats_freed_by_a_shrinking_party_are_offered_to_the_waiting_list()
    {
        var left = full.After(it => it.Bookings.CancelRegistration(Id(2), true, Noon))
            .Bookings.ResizeParty(Id(1), 1, Noon);
        Assert.Equal(
            [(Id(1), RegistrationState.Registered), (Id(3), RegistrationState.Offered)],
            left.SeatChanges().Select(it => (it.Registration, it.State))
        );
    }

    [Fact]
    public void a_waiting_party_is_offered_seats_after_shrinking_enough() =>
        Assert.Equal(RegistrationState.Offered, full.After(it => it.Bookings.ResizeParty(Id(3), 1, Noon)).Of(3).State);

    [Fact]
    public void resizing_a_party_is_refused_while_the_activity_is_postponed() =>
        Assert.Equal(
            "registration.not_open",
            OutcomeCode((full with { HaltState = ActivityHaltState.Postponed }).Bookings.ResizeParty(Id(1), 1, Noon))
        );

    [Fact]
    public void resizing_is_idempotent_and_refused_for_a_cancelled_or_unknown_registration()
    {
        Assert.Equal("so", OutcomeCode(full.Bookings.ResizeParty(Id(1), 2, Noon)));
        Assert.Equal(
            "registration.is_over",
            OutcomeCode(
                full.After(it => it.Bookings.CancelRegistration(Id(1), true, Noon)).Bookings.ResizeParty(Id(1), 1, Noon)
            )
        );
        Assert.Equal("registration.not_found", OutcomeCode(full.Bookings.ResizeParty(Id(9), 1, Noon)));
    }
}
