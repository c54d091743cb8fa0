using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class Registering
{
    private static readonly Activity two = OpenWith(new(new(2, []), null, null));

    [Fact]
    public void seats_and_then_waiting_list_places_are_given_in_order_of_arrival()
    {
        var come = two.RegisterEach([1, 2, 3, 4]);
        Assert.Equal(
            [
                RegistrationState.Registered,
                RegistrationState.Registered,
                RegistrationState.Waitlisted,
                RegistrationState.Waitlisted,
            ],
            come.Seats.All.Values.Select(it => it.State)
        );
        Assert.Equal([null, null, 1, 2], come.Seats.All.Values.Select(come.Seats.WaitlistPosition));
        Assert.Equal((2, 0, 2), (come.Seats.Physical!.Taken, come.Seats.Physical.Offered, come.Seats.Physical.Waiting));
    }

    [Fact]
    public void a_registration_without_a_person_is_refused()
    {
        Assert.Equal(
            "registration.person_required",
            OutcomeCode(two.SignUps.Register(Editor(Sagatun), Id(1), SeatRequest(), [], Noon))
        );
        Assert.Equal("yes", OutcomeCode(two.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Noon)));
    }

    [Fact]
    public void only_organisers_can_register_another_person()
    {
        var other = SeatRequest() with { Person = Person(7).Person };
        Assert.Equal("registration.for_others", OutcomeCode(two.SignUps.Register(Person(1), Id(1), other, [], Noon)));
        Assert.Equal(
            "registration.for_others",
            OutcomeCode(two.SignUps.Register(Editor(Varres), Id(1), other, [], Noon))
        );
        Assert.Equal("yes", OutcomeCode(two.SignUps.Register(Editor(Kbt), Id(1), other, [], Noon)));
    }

    [Theory]
    [InlineData(true, "yes")]
    [InlineData(false, "registration.for_others")]
    public void a_co_organising_partner_must_give_the_details_of_the_person_to_register(bool hasDetails, string outcome)
    {
        var profile = Profile with { Partners = [new(Bikuben, PartnerRole.CoOrganiser)] };
        var shared = two with { Facts = two.Facts! with { Profile = profile } };
        RegistrantDetails details = new("Kari Nordmann", "kari@example.org", Phone: null, Note: null, ExternalId: null);
        var other = SeatRequest() with { Person = Person(7).Person, Details = hasDetails ? details : null };
        Assert.Equal(outcome, OutcomeCode(shared.SignUps.Register(Editor(Bikuben), Id(1), other, [], Noon)));
    }

    [Fact]
    public void a_person_can_register_again_only_after_cancelling()
    {
        var come = two.RegisterEach(1);
        Assert.Equal(
            "registration.exists",
            OutcomeCode(come.SignUps.Register(Person(1), Id(2), SeatRequest(), [Id(1)], Noon))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(
                come.After(it => it.Bookings.CancelRegistration(Id(1), true, Noon))
                    .SignUps.Register(Person(1), Id(2), SeatRequest(), [Id(1)], Noon)
            )
        );
    }

    [Theory]
    [InlineData("proposed", "registration.not_open")]
    [InlineData("confirmed", "registration.not_open")]
    [InlineData("open", "yes")]
    [InlineData("postponed", "registration.not_open")]
    [InlineData("cancelled", "registration.not_open")]
    [InlineData("held", "registration.not_open")]
    public void a_registration_is_accepted_only_while_the_activity_is_open(string state, string outcome)
    {
        var activity = state switch
        {
            "proposed" => Proposed,
            "confirmed" => Confirmed,
            "open" => Opened,
            "held" => Opened.Held(),
            "postponed" => Opened.Halted(),
            _ => Opened.Halted(ActivityShape.Cancelled),
        };
        Assert.Equal(outcome, OutcomeCode(activity.SignUps.Register(Person(1, Kbt), Id(1), SeatRequest(), [], Noon)));
    }

    [Fact]
    public void registration_closes_when_the_activity_starts()
    {
        Assert.Equal(
            "yes",
            OutcomeCode(two.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Starts.AddTicks(-1)))
        );
        Assert.Equal(
            "registration.not_open",
            OutcomeCode(two.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Starts))
        );
    }

    [Fact]
    public void a_digital_registration_for_a_physical_activity_is_refused() =>
        Assert.Equal(
            "registration.no_such_mode",
            OutcomeCode(two.SignUps.Register(Person(1), Id(1), SeatRequest(AttendanceMode.Digital), [], Noon))
        );

    [Theory]
    [InlineData(2, 10, 2, "yes")]
    [InlineData(2, 10, 3, "registration.party_too_large")]
    [InlineData(20, 10, 10, "yes")]
    [InlineData(20, 10, 11, "registration.party_too_large")]
    public void a_party_larger_than_the_capacity_or_the_party_limit_is_refused(
        int seats,
        int largest,
        int party,
        string outcome
    )
    {
        var activity = OpenWith(
            new(new(seats, []), null, null),
            rules: SeatRules.Usual with
            {
                LargestParty = largest,
            }
        );
        Assert.Equal(
            outcome,
            OutcomeCode(activity.SignUps.Register(Person(1), Id(1), SeatRequest(party: party), [], Noon))
        );
    }

    [Fact]
    public void an_activity_with_unlimited_seats_never_becomes_full()
    {
        var come = OpenWith(new(null, PoolPlan.Unlimited, null), ActivityFormat.Digital)
            .RegisterEach(Enumerable.Range(1, 300), AttendanceMode.Digital);
        Assert.Equal((300, ActivityState.Open), (come.Seats.Digital!.Taken, come.State));
    }

    [Fact]
    public void physical_and_digital_attendance_have_separate_waiting_lists()
    {
        var come = OpenWith(new(new(1, []), new(1, []), null), ActivityFormat.Hybrid)
            .RegisterEach([1, 2])
            .RegisterEach(3, AttendanceMode.Digital);
        Assert.Equal(RegistrationIds(2), come.WaitingList());
        Assert.Empty(come.WaitingList(AttendanceMode.Digital));
        Assert.Equal(ActivityState.Full, come.State);
    }

    /// <summary>No event says who, and what stands in it is all that there is.</summary>
    [Fact]
    public void the_registration_event_does_not_identify_the_person() =>
        Assert.Equal(
            [new Registered(Id(1), AttendanceMode.Physical, 1, null, false)],
            two.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Noon).Events.AsEnumerable()
        );

    [Fact]
    public void sign_up_on_another_website_refuses_a_visitor_but_not_an_organiser()
    {
        var change = ActivityChange.None with { Profile = Profile with { SignUpUrl = "https://example.org/kurs" } };
        var elsewhere = two.After(it => it.Change(change));

        Assert.Equal(
            "registration.not_open",
            OutcomeCode(elsewhere.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Noon))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(
                elsewhere.SignUps.Register(
                    Editor(Sagatun),
                    Id(1),
                    SeatRequest() with
                    {
                        Person = Person(1).Person,
                    },
                    [],
                    Noon
                )
            )
        );
    }

    [Fact]
    public void cancelling_accepting_or_switching_an_unknown_registration_is_not_found()
    {
        Assert.Equal("registration.not_found", OutcomeCode(two.Bookings.CancelRegistration(Id(1), true, Noon)));
        Assert.Equal("registration.not_found", OutcomeCode(two.Bookings.AcceptSeatOffer(Id(1), Noon)));
        Assert.Equal(
            "registration.not_found",
            OutcomeCode(two.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Physical, Noon))
        );
    }
}
