using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Two seats in the place and two over the net.</summary>
public class SwitchingModes
{
    private static readonly Activity hybrid = OpenWith(new(new(2, []), new(2, []), null), ActivityFormat.Hybrid);
    private static readonly Activity full = hybrid.RegisterEach([1, 2, 3]);

    [Fact]
    public void switching_takes_a_free_seat_and_offers_the_old_seat_to_the_waiting_list()
    {
        var seated = full.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon).SeatChanges();
        Assert.Equal(
            [
                (Id(1), RegistrationState.Registered, AttendanceMode.Digital, SeatCause.Switched),
                (Id(3), RegistrationState.Offered, AttendanceMode.Physical, SeatCause.Switched),
            ],
            seated.Select(it => (it.Registration, it.State, it.Mode, it.Cause))
        );
    }

    [Fact]
    public void switching_to_the_same_mode_twice_changes_nothing() =>
        Assert.Equal(
            "so",
            OutcomeCode(
                full.After(it => it.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
                    .Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon)
            )
        );

    [Fact]
    public void switching_to_a_full_mode_is_refused_for_a_seated_person_but_not_for_a_waiting_one()
    {
        var both = full.RegisterEach([11, 12], AttendanceMode.Digital);
        Assert.Equal(
            "registration.mode_full",
            OutcomeCode(both.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
        );
        Assert.Equal("yes", OutcomeCode(both.Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Digital, Noon)));
    }

    [Fact]
    public void a_waiting_person_who_switches_goes_to_the_end_of_the_other_waiting_list()
    {
        var switched = full.RegisterEach([11, 12, 13], AttendanceMode.Digital)
            .After(it => it.Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Digital, Noon));
        Assert.Equal(RegistrationIds(13, 3), switched.WaitingList(AttendanceMode.Digital));
        Assert.Empty(switched.WaitingList());
        var back = switched
            .RegisterEach(4)
            .After(it => it.Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Physical, Noon));
        Assert.Equal(RegistrationIds(4, 3), back.WaitingList());
    }

    [Fact]
    public void switching_with_an_open_offer_passes_the_offer_to_the_next_person()
    {
        var offered = full.RegisterEach(4).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal(
            [(Id(3), RegistrationState.Registered), (Id(4), RegistrationState.Offered)],
            offered
                .Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Digital, Noon)
                .SeatChanges()
                .Select(it => (it.Registration, it.State))
        );
    }

    [Fact]
    public void switching_to_a_missing_mode_or_one_too_small_for_the_party_is_refused()
    {
        Assert.Equal(
            "registration.no_such_mode",
            OutcomeCode(Opened.RegisterEach(1).Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
        );
        var large = OpenWith(new(new(5, []), new(2, []), null), ActivityFormat.Hybrid).RegisterEach(1, party: 3);
        Assert.Equal(
            "registration.party_too_large",
            OutcomeCode(large.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
        );
    }

    [Fact]
    public void switching_needs_an_active_registration_and_an_open_activity()
    {
        Assert.Equal(
            "registration.is_over",
            OutcomeCode(
                full.After(it => it.Bookings.CancelRegistration(Id(1), true, Noon))
                    .Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon)
            )
        );
        Assert.Equal(
            "registration.not_open",
            OutcomeCode(full.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Starts))
        );
        Assert.Equal(
            "registration.not_open",
            OutcomeCode(full.Halted().Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
        );
    }

    [Fact]
    public void a_person_who_switches_holds_a_seat_in_the_new_mode_only()
    {
        var switched = full.After(it => it.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Digital, Noon))
            .After(it => it.Bookings.ChooseAttendanceMode(Id(2), AttendanceMode.Digital, Noon));
        Assert.Equal(
            (2, 0, 1),
            (switched.Seats.Digital!.Taken, switched.Seats.Physical!.Taken, switched.Seats.Physical.Offered)
        );
        Assert.Equal(
            "registration.mode_full",
            OutcomeCode(switched.Bookings.ChooseAttendanceMode(Id(3), AttendanceMode.Digital, Noon))
        );
    }
}
