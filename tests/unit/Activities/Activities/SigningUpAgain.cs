using NetworkBackend.Activities;
using NetworkBackend.Activities.Seating;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Two seats; number 1 signs up again as number 2.</summary>
public class SigningUpAgain
{
    private static readonly Activity open = OpenWith(new(new(2, []), null, null)).RegisterEach(1);

    private static readonly Activity again = open.Again(2);

    [Fact]
    public void a_repeated_sign_up_takes_a_seat_or_waits_like_any_other()
    {
        var full = again.RegisterEach(3).Again(4);

        Assert.Equal(RegistrationIds(3, 4), full.WaitingList());
        Assert.Equal(PoolViews.Of(open.RegisterEach([2, 3, 4])).ToArray(), PoolViews.Of(full).ToArray());
    }

    [Theory, InlineData(1, 2), InlineData(2, 1)]
    public void cancelling_either_of_two_duplicate_sign_ups_frees_only_one_seat(int leaving, int staying)
    {
        var left = again.RegisterEach(3).After(it => it.Bookings.CancelRegistration(Id(leaving), true, Noon));

        Assert.True(left.Of(staying).BlocksSeatsForOthers);
        Assert.Equal(RegistrationState.Offered, left.Of(3).State);
    }

    [Fact]
    public void a_duplicate_follow_up_stays_open_while_two_sign_ups_are_active()
    {
        ParticipantFollowUp[] stored =
        [
            .. RegistrationIds(1, 2, 3).Select(it => new ParticipantFollowUp(it, FollowUpKind.Duplicate)),
        ];
        var two = again.Again(3).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));

        Assert.Equal(RegistrationIds(2, 3), two.FilterOpenFollowUps(stored, CallLog.Empty, Noon).Select(it => it.Id));
        Assert.Empty(
            two.After(it => it.Bookings.CancelRegistration(Id(2), true, Noon))
                .FilterOpenFollowUps(stored, CallLog.Empty, Noon)
        );
        Assert.Empty(two.FilterOpenFollowUps(stored, CallLog.Empty, Ends));
    }

    [Fact]
    public void the_upgrade_converts_concealed_repeats_to_real_registrations_in_sign_up_order()
    {
        var stored = open.Concealed(2, party: 2)
            .Concealed(3)
            .Concealed(4)
            .Concealed(5)
            .After(it => it.Bookings.CancelRegistration(Id(5), true, Noon));
        Assert.True(stored.NextAutomaticChangeAt <= Noon);

        var decision = stored.ApplyDueChanges(Noon);
        var upgraded = stored.After(decision);

        Assert.IsType<RepeatsConverted>(Assert.Single(decision.Events));
        Assert.Equal(
            RegistrationIds(1, 3),
            upgraded.Seats.All.Values.Where(it => it.BlocksSeatsForOthers).Select(it => it.Id)
        );
        Assert.Equal(RegistrationIds(2, 4), upgraded.WaitingList());
        Assert.Equal(2, upgraded.Seats.Physical!.Taken);
        Assert.Equal(stored.Of(5), upgraded.Of(5));
        Assert.Equal("so", OutcomeCode(upgraded.ApplyDueChanges(Noon)));
    }

    [Fact]
    public void a_concealed_repeat_in_a_past_activity_gets_a_seat_only_after_a_new_date()
    {
        var upgraded = open.Concealed(2).After(it => it.ApplyDueChanges(Ends));

        Assert.False(upgraded.Of(2).BlocksSeatsForOthers);
        Assert.True(upgraded.NextAutomaticChangeAt > Ends);
        Assert.True(upgraded.Reshaped(To(ActivityShape.Physical).At(Ends.AddDays(9)), Ends).Of(2).BlocksSeatsForOthers);
    }

    [Fact]
    public void a_repeat_entered_by_organisers_takes_no_seat_and_is_cancelled_with_the_first()
    {
        var known = open.Again(2, isKnown: true);
        Assert.Equal(1, PoolViews.Of(known)[0].Taken);
        Assert.Equal(
            RegistrationState.Cancelled,
            known.After(it => it.Bookings.CancelRegistration(Id(1), true, Noon)).Of(2).State
        );
    }

    [Fact]
    public void a_repeated_sign_up_survives_a_snapshot_round_trip() =>
        Assert.Equal(
            again.Of(2),
            Assert.Single(JournalJson.Read<Seats>(JournalJson.Write(again.Seats)).LaterSignUps(Id(1)))
        );
}

internal static class Repeating
{
    /// <summary>Number 1 signs up again, as another number.</summary>
    public static Activity Again(this Activity current, int number, bool isKnown = false) =>
        current.After(activity =>
            activity.SignUps.Register(Person(number), Id(number), SeatRequest(), [], Noon, new(Id(1), isKnown))
        );

    /// <summary>The same as releases before 0.6.0 recorded it.</summary>
    public static Activity Concealed(this Activity activity, int number, int party = 1) =>
        activity.With(
            new Registered(Id(number), AttendanceMode.Physical, party, ShareOf: null, Waits: false, Id(1))
            {
                IsConcealed = true,
            }
        );
}
