using NetworkBackend.Activities;
using NetworkBackend.Activities.Seating;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class HoldingAndReporting
{
    private static readonly Activity come = Opened.Come(1);

    [Fact]
    public void has_its_time()
    {
        Assert.Equal("activity.not_confirmed", Word(Proposed.MarkAsHeld(Editor(Sagatun), null, Ends)));
        Assert.Equal("activity.not_begun", Word(Opened.MarkAsHeld(Editor(Sagatun), null, Starts.AddTicks(-1))));
        Assert.Equal("yes", Word(Opened.MarkAsHeld(Editor(Sagatun), null, Starts)));
        Assert.Equal("yes", Word(Confirmed.MarkAsHeld(Editor(Sagatun), null, Starts)));
        Assert.Equal("activity.not_held", Word(Opened.MarkAsReported(Editor(Sagatun), null, Ends)));
        Assert.Equal("activity.not_held", Word(Proposed.MarkAsReported(Editor(Sagatun), null, Ends)));
    }

    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void is_not_for_what_was_called_off(ActivityShape shape)
    {
        Assert.Equal("activity.is_halted", Word(Opened.Halted(shape).MarkAsHeld(Editor(Sagatun), null, Ends)));
        Assert.Equal("activity.not_held", Word(Opened.Halted(shape).MarkAsReported(Editor(Sagatun), null, Ends)));
        Assert.Equal("activity.is_halted", Word(come.Halted(shape).RecordAttendance(Editor(Sagatun), Id(1), Ends)));
    }

    [Fact]
    public void twice_changes_nothing()
    {
        var reported = Opened.Held().After(it => it.MarkAsReported(Editor(Kbt), null, Ends));
        Assert.Equal(ActivityState.Reported, reported.State);
        Assert.Equal("so", Word(Opened.Held().MarkAsHeld(Editor(Kbt), null, Ends)));
        Assert.Equal("so", Word(reported.MarkAsHeld(Editor(Kbt), null, Ends)));
        Assert.Equal("so", Word(reported.MarkAsReported(Editor(Kbt), null, Ends)));
    }

    [Fact]
    public void says_how_many_were_there_and_corrects_it_also_once_it_is_reported()
    {
        var held = Opened.After(it => it.MarkAsHeld(Editor(Sagatun), null, Ends, new(70, null)));
        Assert.Equal((ActivityState.Held, 70), (held.State, PoolViews.Of(held)[0].Attended));
        Assert.Equal("so", Word(held.MarkAsHeld(Editor(Sagatun), null, Ends, new(70, null))));
        Assert.Equal("so", Word(held.MarkAsHeld(Editor(Sagatun), null, Ends)));
        Assert.Equal("registration.no_such_mode", Word(held.MarkAsHeld(Editor(Sagatun), null, Ends, new(70, 5))));
        var corrected = held.After(it => it.MarkAsReported(Editor(Kbt), null, Ends))
            .After(it => it.MarkAsHeld(Editor(Sagatun), null, Ends, new(71, null)));
        Assert.Equal((ActivityState.Reported, 71), (corrected.State, PoolViews.Of(corrected)[0].Attended));
    }

    [Fact]
    public void is_for_editors_of_its_organisers_on_what_they_have_read()
    {
        Assert.Equal("activity.not_organiser", Word(Opened.MarkAsHeld(Editor(Bikuben), null, Ends)));
        Assert.Equal("role.editor_required", Word(Opened.Held().MarkAsReported(Reader(Sagatun), null, Ends)));
        Assert.Equal("precondition.failed", Word(Opened.MarkAsHeld(Editor(Sagatun), 1, Ends)));
        Assert.Equal("precondition.failed", Word(Opened.Held().MarkAsReported(Editor(Sagatun), 1, Ends)));
    }

    [Fact]
    public void is_known_of_what_took_place_in_a_period()
    {
        var past = Propose(Conference with { Time = new(null, null, "2022-09") })
            .After(it => it.Confirm(Editor(Sagatun), null, Noon));
        Assert.Equal(ActivityState.Held, past.After(it => it.MarkAsHeld(Editor(Sagatun), null, Noon)).State);
    }

    [Fact]
    public void says_who_was_there_once()
    {
        Assert.Equal("activity.not_begun", Word(come.RecordAttendance(Editor(Kbt), Id(1), Starts.AddHours(-3).AddTicks(-1))));
        Assert.Equal("yes", Word(come.RecordAttendance(Editor(Kbt), Id(1), Starts.AddHours(-3))));
        var there = come.After(it => it.RecordAttendance(Editor(Kbt), Id(1), Starts));
        Assert.Equal(RegistrationState.Attended, there.Of(1).State);
        Assert.Equal("so", Word(there.RecordAttendance(Editor(Kbt), Id(1), Starts)));
        Assert.Equal("registration.has_begun", Word(there.CancelRegistration(Id(1), true, Starts)));
        Assert.Equal("registration.is_over", Word(there.ChooseAttendanceMode(Id(1), AttendanceMode.Physical, Starts)));
    }

    [Fact]
    public void takes_back_what_was_ticked_by_mistake_until_it_is_reported()
    {
        var there = come.After(it => it.RecordAttendance(Editor(Kbt), Id(1), Starts));
        var back = there.After(it => it.TakeBackAttendance(Editor(Kbt), Id(1)));
        Assert.Equal(RegistrationState.Registered, back.Of(1).State);
        Assert.Equal("so", Word(back.TakeBackAttendance(Editor(Kbt), Id(1))));
        var reported = there
            .After(it => it.MarkAsHeld(Editor(Kbt), null, Ends))
            .After(it => it.MarkAsReported(Editor(Kbt), null, Ends));
        Assert.Equal("activity.is_over", Word(reported.TakeBackAttendance(Editor(Kbt), Id(1))));
    }

    [Fact]
    public void lets_only_organisers_take_back_a_tick()
    {
        var there = come.After(it => it.RecordAttendance(Editor(Kbt), Id(1), Starts));
        Assert.Equal("activity.not_organiser", Word(there.TakeBackAttendance(Editor(Bikuben), Id(1))));
    }

    [Fact]
    public void counts_those_who_waited_and_came_anyway()
    {
        var full = OpenWith(new(new(1, []), null, null))
            .Come([1, 2, 3])
            .After(it => it.RecordAttendance(Editor(Sagatun), Id(1), Starts));
        var there = full.After(it => it.RecordAttendance(Editor(Sagatun), Id(2), Starts));
        Assert.Equal((RegistrationState.Attended, SeatCause.CameAnyway), (there.Of(2).State, there.Of(2).Cause));
        Assert.Equal((2, 1), (there.Seats.Physical!.Attended, there.Seats.Physical.Waiting));

        var back = there.After(it => it.TakeBackAttendance(Editor(Sagatun), Id(2)));
        Assert.Equal(full.Of(2), back.Of(2));
        Assert.Equal(1, back.Seats.Physical!.WaitlistPosition(back.Of(2).Order));
    }

    [Fact]
    public void tells_nobody_of_a_seat_whose_tick_is_taken_back()
    {
        var moved = OpenWith(new(new(1, []), null, null), rules: SeatRules.Usual with { OfferHours = 0 })
            .Come([1, 2])
            .After(it => it.CancelRegistration(Id(1), true, Noon));
        Assert.Equal((RegistrationState.Registered, SeatCause.Withdrawal), (moved.Of(2).State, moved.Of(2).Cause));
        var back = moved
            .After(it => it.RecordAttendance(Editor(Sagatun), Id(2), Starts))
            .After(it => it.TakeBackAttendance(Editor(Sagatun), Id(2)));
        Assert.Equal((RegistrationState.Registered, SeatCause.Free), (back.Of(2).State, back.Of(2).Cause));
    }

    [Fact]
    public void says_so_of_nobody_who_cancelled()
    {
        var full = OpenWith(new(new(1, []), null, null)).Come([1, 2]).After(it => it.CancelRegistration(Id(2), true, Noon)).Held();
        Assert.Equal("registration.no_seat", Word(full.RecordAttendance(Editor(Sagatun), Id(2), Ends)));
        Assert.Equal("registration.not_found", Word(full.RecordAttendance(Editor(Sagatun), Id(3), Ends)));
        Assert.Equal("activity.not_organiser", Word(full.RecordAttendance(Person(1), Id(1), Ends)));
        Assert.Equal("yes", Word(full.RecordAttendance(Editor(Sagatun), Id(1), Ends)));
    }

    [Fact]
    public void forgets_who_was_there_when_the_rules_say_so_and_once()
    {
        var due = Ends.AddDays(SeatRules.Usual.RetentionDays);
        var held = come.Held();
        Assert.Equal(due, held.NextAutomaticChangeAt);
        Assert.Equal("so", Word(held.ApplyDueChanges(due.AddTicks(-1))));
        var forgotten = held.After(held.ApplyDueChanges(due));
        Assert.Equal([new RegistrantsForgotten()], held.ApplyDueChanges(due).Events.AsEnumerable());
        Assert.Equal("so", Word(forgotten.ApplyDueChanges(due.AddYears(1))));
        Assert.Null(forgotten.NextAutomaticChangeAt);
        Assert.Equal(1, forgotten.Seats.Physical!.Taken);
    }

    /// <summary>A seat that nobody is known to have is nobody's; of what took place the counts stay.</summary>
    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void ends_what_was_held_and_waited_for_where_it_did_not_take_place(ActivityShape shape)
    {
        var halted = OpenWith(new(new(2, []), null, null))
            .Come([1, 2, 3, 4])
            .After(it => it.CancelRegistration(Id(1), true, Noon))
            .Halted(shape);
        var due = halted.RegistrantsErasedAt!.Value;
        var decision = halted.ApplyDueChanges(due);
        Assert.Equal(
            [
                (Id(2), RegistrationState.Cancelled, SeatCause.Erased),
                (Id(3), RegistrationState.Cancelled, SeatCause.Erased),
                (Id(4), RegistrationState.Cancelled, SeatCause.Erased),
            ],
            decision.Seated().Select(it => (it.Registration, it.State, it.Cause))
        );
        Assert.IsType<RegistrantsForgotten>(decision.Events[^1]);
        var after = halted.After(decision);
        Assert.Equal(
            (0, 0, 0),
            (after.Seats.Physical!.Taken, after.Seats.Physical.Offered, after.Seats.Physical.Waiting)
        );
        Assert.Null(after.NextAutomaticChangeAt);
        Assert.Empty(after.Reshaped(To(ActivityShape.Physical).At(due.AddDays(30)), due).Line());
    }

    /// <summary>Nobody said whether it was held, until somebody puts it off or moves it.</summary>
    [
        Theory,
        InlineData(ActivityShape.Postponed),
        InlineData(ActivityShape.Physical),
        InlineData(ActivityShape.Digital)
    ]
    public void keeps_the_counts_of_what_may_have_taken_place_until_it_gets_another_shape(ActivityShape shape)
    {
        var due = Ends.AddDays(SeatRules.Usual.RetentionDays);
        var forgotten = come.After(it => it.ApplyDueChanges(due));
        Assert.Equal(1, forgotten.Seats.Physical!.Taken);
        var change = To(shape);
        var decision = forgotten.Reshape(shape == ActivityShape.Postponed ? change : change.At(due.AddDays(30)), due);
        Assert.Equal(
            (Id(1), RegistrationState.Cancelled, SeatCause.Erased),
            decision.Seated().Select(it => (it.Registration, it.State, it.Cause)).Single()
        );
    }

    /// <summary>What was moved has new people, and they are forgotten in turn.</summary>
    [Fact]
    public void forgets_also_those_who_came_after_that()
    {
        var (due, starts) = (Ends.AddDays(SeatRules.Usual.RetentionDays), Starts.AddYears(1));
        var forgotten = come.Halted().After(it => it.ApplyDueChanges(due));
        var moved = forgotten.Reshaped(To(ActivityShape.Physical).At(starts), due);
        Assert.Null(moved.RegistrantsErasedAt);
        Assert.Equal(0, moved.Seats.Physical!.Taken);
        var again = moved.After(it => it.Register(Person(2), Id(2), Come(), [], due));
        Assert.Equal(Ends.AddYears(1).AddDays(SeatRules.Usual.RetentionDays), again.RegistrantsErasedAt);
    }
}
