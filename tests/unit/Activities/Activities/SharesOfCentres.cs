using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Six seats, of which two are kept for kbt and one for sagatun until 1 August.</summary>
public class SharesOfCentres
{
    private static readonly Activity shared = OpenWith(
        new(new(6, [new(Kbt, 2), new(Sagatun, 1)]), null, ReleaseOfShares)
    );
    private static readonly DateTimeOffset release = ReleaseOfShares.Instant!.Value;

    [Fact]
    public void seats_reserved_for_centres_are_not_given_to_other_people() =>
        Assert.Equal(RegistrationIds(4), shared.RegisterEach([1, 2, 3, 4]).WaitingList());

    [Fact]
    public void people_from_a_centre_fill_its_share_first_and_then_the_common_seats()
    {
        var come = shared.RegisterEach(1, shareOf: Kbt).RegisterEach(2, shareOf: Kbt).RegisterEach(3, shareOf: Kbt);
        Assert.Empty(come.WaitingList());
        Assert.Equal(RegistrationIds(6), come.RegisterEach([4, 5, 6]).WaitingList());
    }

    [Fact]
    public void a_share_stays_available_to_its_centre_while_others_are_on_the_waiting_list()
    {
        var full = shared.RegisterEach([1, 2, 3, 4]);
        Assert.Equal(ActivityState.Full, full.State);
        Assert.Equal(RegistrationState.Registered, full.RegisterEach(5, shareOf: Sagatun).Of(5).State);
        Assert.Equal(
            RegistrationState.Waitlisted,
            full.RegisterEach(5, shareOf: Sagatun).RegisterEach(6, shareOf: Sagatun).Of(6).State
        );
    }

    [Fact]
    public void a_share_is_only_for_the_centres_own_people_or_people_registered_by_an_organiser()
    {
        var ofKbt = SeatRequest(shareOf: Kbt);
        Assert.Equal(
            "registration.share_of_others",
            OutcomeCode(shared.SignUps.Register(Person(1), Id(1), ofKbt, [], Noon))
        );
        Assert.Equal(
            "registration.share_of_others",
            OutcomeCode(shared.SignUps.Register(Person(1, Bikuben), Id(1), ofKbt, [], Noon))
        );
        Assert.Equal("yes", OutcomeCode(shared.SignUps.Register(Person(1, Kbt), Id(1), ofKbt, [], Noon)));
        Assert.Equal(
            "yes",
            OutcomeCode(
                shared.SignUps.Register(Editor(Sagatun), Id(1), ofKbt with { Person = Person(1).Person }, [], Noon)
            )
        );
    }

    [Fact]
    public void registering_on_the_share_of_a_centre_without_a_share_is_refused() =>
        Assert.Equal(
            "registration.no_such_share",
            OutcomeCode(shared.SignUps.Register(Person(1, Varres), Id(1), SeatRequest(shareOf: Varres), [], Noon))
        );

    [Fact]
    public void a_party_larger_than_the_common_seats_plus_its_share_is_refused()
    {
        Assert.Equal(
            "registration.party_too_large",
            OutcomeCode(shared.SignUps.Register(Person(1), Id(1), SeatRequest(party: 4), [], Noon))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(shared.SignUps.Register(Person(1, Kbt), Id(1), SeatRequest(party: 5, shareOf: Kbt), [], Noon))
        );
        Assert.Equal(
            "registration.party_too_large",
            OutcomeCode(shared.SignUps.Register(Person(1, Kbt), Id(1), SeatRequest(party: 6, shareOf: Kbt), [], Noon))
        );
    }

    [Fact]
    public void unused_shares_are_offered_to_the_waiting_list_on_the_release_date()
    {
        var waits = shared.RegisterEach([1, 2, 3, 4, 5, 6, 7]);
        Assert.Equal(release, waits.NextAutomaticChangeAt);
        Assert.Equal("so", OutcomeCode(waits.ApplyDueChanges(release.AddTicks(-1))));
        var released = waits.ApplyDueChanges(release);
        Assert.IsType<SharesReleased>(released.Events[0]);
        Assert.Equal(
            [4, 5, 6],
            released
                .SeatChanges()
                .Where(it => it is { State: RegistrationState.Offered, Cause: SeatCause.SharesReleased })
                .Select(it => int.Parse(it.Registration.Value[4..], null))
        );
        Assert.Equal("so", OutcomeCode(waits.After(released).ApplyDueChanges(release)));
    }

    [Fact]
    public void releasing_the_shares_keeps_seated_people_and_refuses_new_share_registrations()
    {
        var released = shared.RegisterEach(1, shareOf: Kbt).After(it => it.ApplyDueChanges(release));
        Assert.Equal(RegistrationState.Registered, released.Of(1).State);
        Assert.Equal((5, null), (released.Seats.Physical!.FreeSeatsFor(released.Of(1)), released.SeatsReservedUntil));
        Assert.Equal(
            "registration.no_such_share",
            OutcomeCode(released.SignUps.Register(Person(2, Kbt), Id(2), SeatRequest(shareOf: Kbt), [], release))
        );
    }

    [Fact]
    public void a_freed_share_seat_goes_to_the_same_centre_and_a_common_seat_to_the_first_waiting()
    {
        var full = shared
            .RegisterEach([1, 2, 3])
            .RegisterEach(4, shareOf: Kbt)
            .RegisterEach(5, shareOf: Kbt)
            .RegisterEach(6)
            .RegisterEach(7, shareOf: Kbt);
        Assert.Equal(
            RegistrationIds(4, 7),
            full.Bookings.CancelRegistration(Id(4), true, Noon).SeatChanges().Select(it => it.Registration)
        );
        Assert.Equal(
            RegistrationIds(1, 6),
            full.Bookings.CancelRegistration(Id(1), true, Noon).SeatChanges().Select(it => it.Registration)
        );
    }

    /// <summary>While it is called off nothing is given; what was due meanwhile is done when it is back.</summary>
    [Fact]
    public void shares_are_not_released_while_the_activity_is_postponed()
    {
        var halted = shared.RegisterEach([1, 2, 3, 4]).Halted();
        Assert.Equal("so", OutcomeCode(halted.ApplyDueChanges(release)));
        var back = halted.Reshaped(To(ActivityShape.Physical), release);
        Assert.Equal(release, back.NextAutomaticChangeAt);
        Assert.Equal(RegistrationState.Offered, back.After(it => it.ApplyDueChanges(release)).Of(4).State);
    }

    [Fact]
    public void a_new_seat_plan_without_shares_offers_the_reserved_seats_to_the_waiting_list()
    {
        var come = shared.RegisterEach([1, 2, 3, 4]).RegisterEach(5, shareOf: Kbt);
        Assert.Equal(RegistrationState.Offered, come.Reshaped(To(ActivityShape.Physical, 6)).Of(4).State);
    }
}
