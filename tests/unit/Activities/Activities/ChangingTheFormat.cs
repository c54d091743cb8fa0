using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class ChangingTheFormat
{
    private static readonly Activity physical = OpenWith(new(new(3, []), null, null)).RegisterEach([1, 2, 3, 4, 5]);

    public static IEnumerable<object[]> Pairs =>
        from was in Enum.GetValues<ActivityShape>()
        from to in Enum.GetValues<ActivityShape>()
        select new object[] { was, to };

    /// <summary>
    /// From each shape to each, with seats for some: everybody is still there, in the same order, and SEQUENCE says
    /// that something changed.
    /// </summary>
    [Theory, MemberData(nameof(Pairs))]
    public void every_format_change_keeps_all_registrations_in_their_order(ActivityShape was, ActivityShape to)
    {
        var before = physical.Reshaped(Whole(ActivityShape.Hybrid)).RegisterEach([11, 12, 13], AttendanceMode.Digital);
        before = was == ActivityShape.Hybrid ? before : before.Reshaped(Whole(was));
        var decision = before.Reshape(Whole(to));
        Assert.Equal(was == to ? "so" : "yes", OutcomeCode(decision));
        var after = before.After(decision);
        Assert.Equal(
            before.Seats.All.Values.Select(it => (it.Id, it.Order, it.Party)),
            after.Seats.All.Values.Select(it => (it.Id, it.Order, it.Party))
        );
        Assert.All(after.Seats.All.Values, it => Assert.True(it.IsNeitherCancelledNorAttended));
        Assert.Equal(was == to ? before.Sequence : before.Sequence + 1, after.Sequence);
        Assert.Equal((HaltOf(to), FormatOf(to, before.Format)), (after.HaltState, after.Format));
        Assert.Equal("so", OutcomeCode(after.Reshape(Whole(to))));
        Assert.Null(Wrong(after));
    }

    [Fact]
    public void going_digital_moves_all_participants_online_and_asks_each_to_choose()
    {
        var digital = physical.Reshape(To(ActivityShape.Digital));
        Assert.Equal(
            RegistrationIds(1, 2, 3, 4, 5)
                .Select(id => new SeatChange(
                    id,
                    RegistrationState.Registered,
                    AttendanceMode.Digital,
                    SeatCause.Reshaped,
                    null,
                    Noon.AddDays(7)
                )),
            digital.SeatChanges()
        );
        Assert.Equal(5, physical.After(digital).Seats.Digital!.Taken);
    }

    [Fact]
    public void participants_keeping_their_seat_and_mode_are_not_asked_to_choose()
    {
        Assert.Empty(
            OpenWith(new(new(3, []), null, null)).RegisterEach([1, 2]).Reshape(To(ActivityShape.Hybrid)).SeatChanges()
        );
        Assert.Empty(
            OpenWith(new(new(3, []), null, null))
                .RegisterEach([1, 2])
                .Reshape(To(ActivityShape.Physical, 2))
                .SeatChanges()
        );
    }

    [Fact]
    public void only_participants_of_the_removed_mode_are_moved_and_asked_to_choose()
    {
        var hybrid = OpenWith(new(new(3, []), new(9, []), null), ActivityFormat.Hybrid)
            .RegisterEach([1, 2])
            .RegisterEach(3, AttendanceMode.Digital);
        Assert.Equal(
            RegistrationIds(1, 2),
            hybrid.Reshape(To(ActivityShape.Digital)).SeatChanges().Select(it => it.Registration)
        );
    }

    [Theory, InlineData(ActivityShape.Physical), InlineData(ActivityShape.Hybrid)]
    public void two_seat_reservations_for_one_centre_are_refused(ActivityShape shape)
    {
        PoolPlan twice = new(3, [new(Sagatun, 1), new(Sagatun, 2)]);
        var change = ActivityChange.None with { Pools = new(twice, null, null) };

        var saved = physical.EditWithScheduleChange(
            Editor(Sagatun),
            null,
            change,
            To(shape),
            "hash",
            ActivityContext.Empty,
            Noon
        );

        Assert.Equal("seats.shares", OutcomeCode(saved));
        Assert.Equal("seats.shares", OutcomeCode(physical.Reshape(To(shape) with { Physical = twice })));
    }

    [Fact]
    public void the_earliest_registrations_get_the_seats_when_the_new_mode_has_too_few()
    {
        var digital = physical.Reshaped(To(ActivityShape.Digital, digital: 2));
        Assert.Equal(
            [RegistrationState.Registered, RegistrationState.Registered],
            Enumerable.Range(1, 2).Select(it => digital.Of(it).State)
        );
        Assert.Equal(RegistrationIds(3, 4, 5), digital.WaitingList(AttendanceMode.Digital));
    }

    [Fact]
    public void fewer_seats_move_the_latest_participants_to_the_front_of_the_waiting_list()
    {
        var smaller = physical.Reshape(To(ActivityShape.Physical, 1));
        Assert.Equal(
            [
                (Id(3), RegistrationState.Waitlisted, SeatCause.Reshaped),
                (Id(2), RegistrationState.Waitlisted, SeatCause.Reshaped),
            ],
            smaller
                .SeatChanges()
                .Where(it => it.ChooseUntil is null)
                .Select(it => (it.Registration, it.State, it.Cause))
        );
        var after = physical.After(smaller);
        Assert.Equal(RegistrationIds(2, 3, 4, 5), after.WaitingList());
        Assert.Equal(
            [null, Noon.AddDays(7), Noon.AddDays(7), null, null],
            after.Seats.All.Values.Select(it => it.ChooseUntil)
        );
    }

    [Fact]
    public void seats_freed_by_a_displaced_large_party_are_offered_to_smaller_parties()
    {
        var activity = OpenWith(new(new(5, []), null, null))
            .RegisterEach(1, party: 2)
            .RegisterEach(2, party: 3)
            .RegisterEach(3);
        var smaller = activity.Reshaped(To(ActivityShape.Physical, 4));
        Assert.Equal(
            (RegistrationState.Waitlisted, RegistrationState.Offered),
            (smaller.Of(2).State, smaller.Of(3).State)
        );
        Assert.Equal(1, smaller.Seats.WaitlistPosition(smaller.Of(2)));
    }

    [Fact]
    public void added_seats_are_offered_to_the_waiting_list() =>
        Assert.Equal(
            [(Id(4), RegistrationState.Offered, SeatCause.Reshaped)],
            physical
                .Reshape(To(ActivityShape.Physical, 4))
                .SeatChanges()
                .Select(it => (it.Registration, it.State, it.Cause))
        );

    [Fact]
    public void going_from_digital_to_hybrid_keeps_participants_online_until_they_choose()
    {
        var back = physical.Reshaped(To(ActivityShape.Digital)).Reshaped(To(ActivityShape.Hybrid, 3));
        Assert.All(back.Seats.All.Values, it => Assert.Equal(AttendanceMode.Digital, it.Mode));
        var chosen = back.After(it => it.Bookings.ChooseAttendanceMode(Id(5), AttendanceMode.Digital, Noon))
            .After(it => it.Bookings.ChooseAttendanceMode(Id(4), AttendanceMode.Physical, Noon));
        Assert.Equal((null, null), (chosen.Of(4).ChooseUntil, chosen.Of(5).ChooseUntil));
        Assert.Equal((1, 4), (chosen.Seats.Physical!.Taken, chosen.Seats.Digital!.Taken));
    }

    [Fact]
    public void deciding_the_same_format_change_twice_gives_the_same_seat_changes()
    {
        var (once, again) = (
            physical.Reshape(To(ActivityShape.Digital, digital: 2)),
            physical.Reshape(To(ActivityShape.Digital, digital: 2))
        );
        Assert.Equal(once.SeatChanges(), again.SeatChanges());
        Assert.Equal(
            [typeof(ActivityReshaped), typeof(SeatsPlanned), typeof(SeatsChanged)],
            once.Events.Select(it => it.GetType())
        );
    }

    [Fact]
    public void format_changes_raise_the_calendar_sequence_only_after_confirmation()
    {
        Assert.Equal(0, Proposed.Reshaped(To(ActivityShape.Digital)).Sequence);
        Assert.Equal(
            3,
            Confirmed
                .Reshaped(To(ActivityShape.Digital))
                .Reshaped(To(ActivityShape.Postponed))
                .Reshaped(To(ActivityShape.Digital))
                .Sequence
        );
    }

    [Fact]
    public void resuming_a_cancelled_activity_restores_its_state_and_registrations()
    {
        Assert.All([Proposed, Confirmed, Opened], activity =>
            Assert.Equal(
                activity.State,
                activity.Halted().Halted(ActivityShape.Cancelled).Reshaped(To(ActivityShape.Physical)).State
            )
        );
        Assert.Equal(
            RegistrationState.Registered,
            physical.Halted(ActivityShape.Cancelled).Reshaped(To(ActivityShape.Physical)).Of(3).State
        );
    }

    /// <summary>Many who are moved at once stand in several events, and none of them is lost between two.</summary>
    [Fact]
    public void moving_thousands_of_participants_is_one_decision_with_events_of_1000_changes()
    {
        var many = OpenWith(new(new(100_000, []), null, null)).RegisterEach(Enumerable.Range(1, 2_100));
        var decision = many.Reshape(To(ActivityShape.Digital));
        Assert.Equal([1000, 1000, 100], decision.Events.OfType<SeatsChanged>().Select(it => it.Changes.Length));
        Assert.Equal(2_100, many.After(decision).Seats.Digital!.Taken);
    }

    private static ScheduleChange Whole(ActivityShape shape) =>
        shape switch
        {
            ActivityShape.Physical => To(shape, 3),
            ActivityShape.Digital => To(shape, digital: 2),
            ActivityShape.Hybrid => To(shape, 3, 2),
            _ => To(shape),
        };

    private static ActivityHaltState HaltOf(ActivityShape shape) =>
        shape switch
        {
            ActivityShape.Postponed => ActivityHaltState.Postponed,
            ActivityShape.Cancelled => ActivityHaltState.Cancelled,
            _ => ActivityHaltState.None,
        };

    private static ActivityFormat FormatOf(ActivityShape shape, ActivityFormat halted) =>
        shape switch
        {
            ActivityShape.Physical => ActivityFormat.Physical,
            ActivityShape.Digital => ActivityFormat.Digital,
            ActivityShape.Hybrid => ActivityFormat.Hybrid,
            _ => halted,
        };

    private static string? Wrong(Activity activity) =>
        new[] { AttendanceMode.Physical, AttendanceMode.Digital }
            .Where(mode => activity.Seats.Of(mode) is { } pool && pool.Taken + pool.Offered > pool.Plan.Capacity)
            .Select(mode => $"too many are {mode}")
            .FirstOrDefault();
}
