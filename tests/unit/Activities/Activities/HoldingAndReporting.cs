using NetworkBackend.Activities;
using NetworkBackend.Activities.Seating;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class HoldingAndReporting
{
    private static readonly Activity come = Opened.RegisterEach(1);

    [Fact]
    public void marking_as_held_needs_a_confirmed_started_activity_and_reporting_needs_a_held_one()
    {
        Assert.Equal("activity.not_confirmed", OutcomeCode(Proposed.RecordAsHeld(Editor(Sagatun), null, Ends)));
        Assert.Equal(
            "activity.not_begun",
            OutcomeCode(Opened.RecordAsHeld(Editor(Sagatun), null, Starts.AddTicks(-1)))
        );
        Assert.Equal("yes", OutcomeCode(Opened.RecordAsHeld(Editor(Sagatun), null, Starts)));
        Assert.Equal("yes", OutcomeCode(Confirmed.RecordAsHeld(Editor(Sagatun), null, Starts)));
        Assert.Equal("activity.not_held", OutcomeCode(Opened.MarkAsReported(Editor(Sagatun), null, Ends)));
        Assert.Equal("activity.not_held", OutcomeCode(Proposed.MarkAsReported(Editor(Sagatun), null, Ends)));
    }

    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void a_cancelled_or_postponed_activity_cannot_be_held_reported_or_attended(ActivityShape shape)
    {
        Assert.Equal("activity.is_halted", OutcomeCode(Opened.Halted(shape).RecordAsHeld(Editor(Sagatun), null, Ends)));
        Assert.Equal(
            "activity.not_held",
            OutcomeCode(Opened.Halted(shape).MarkAsReported(Editor(Sagatun), null, Ends))
        );
        Assert.Equal(
            "activity.is_halted",
            OutcomeCode(come.Halted(shape).Attendance.RecordAttendance(Editor(Sagatun), Id(1), Ends))
        );
    }

    [Fact]
    public void marking_as_held_and_reporting_are_idempotent()
    {
        var reported = Opened.Held().After(it => it.MarkAsReported(Editor(Kbt), null, Ends));
        Assert.Equal(ActivityState.Reported, reported.State);
        Assert.Equal("so", OutcomeCode(Opened.Held().RecordAsHeld(Editor(Kbt), null, Ends)));
        Assert.Equal("so", OutcomeCode(reported.RecordAsHeld(Editor(Kbt), null, Ends)));
        Assert.Equal("so", OutcomeCode(reported.MarkAsReported(Editor(Kbt), null, Ends)));
    }

    [Fact]
    public void the_attendance_count_can_be_recorded_and_corrected_even_after_reporting()
    {
        var held = Opened.After(it => it.RecordAsHeld(Editor(Sagatun), null, Ends, new(70, null)));
        Assert.Equal((ActivityState.Held, 70), (held.State, PoolViews.Of(held)[0].Attended));
        Assert.Equal("so", OutcomeCode(held.RecordAsHeld(Editor(Sagatun), null, Ends, new(70, null))));
        Assert.Equal("so", OutcomeCode(held.RecordAsHeld(Editor(Sagatun), null, Ends)));
        Assert.Equal(
            "registration.no_such_mode",
            OutcomeCode(held.RecordAsHeld(Editor(Sagatun), null, Ends, new(70, 5)))
        );
        var corrected = held.After(it => it.MarkAsReported(Editor(Kbt), null, Ends))
            .After(it => it.RecordAsHeld(Editor(Sagatun), null, Ends, new(71, null)));
        Assert.Equal((ActivityState.Reported, 71), (corrected.State, PoolViews.Of(corrected)[0].Attended));
    }

    [Fact]
    public void holding_and_reporting_need_an_organisers_editor_and_the_current_revision()
    {
        Assert.Equal("activity.not_organiser", OutcomeCode(Opened.RecordAsHeld(Editor(Bikuben), null, Ends)));
        Assert.Equal("role.editor_required", OutcomeCode(Opened.Held().MarkAsReported(Reader(Sagatun), null, Ends)));
        Assert.Equal("precondition.failed", OutcomeCode(Opened.RecordAsHeld(Editor(Sagatun), 1, Ends)));
        Assert.Equal("precondition.failed", OutcomeCode(Opened.Held().MarkAsReported(Editor(Sagatun), 1, Ends)));
    }

    [Fact]
    public void a_past_activity_with_only_a_period_can_be_marked_as_held()
    {
        var past = Propose(Conference with { Time = new(null, null, "2022-09") })
            .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon));
        Assert.Equal(ActivityState.Held, past.After(it => it.RecordAsHeld(Editor(Sagatun), null, Noon)).State);
    }

    [Fact]
    public void check_in_opens_three_hours_before_the_start_and_is_idempotent()
    {
        Assert.Equal(
            "activity.not_begun",
            OutcomeCode(come.Attendance.RecordAttendance(Editor(Kbt), Id(1), Starts.AddHours(-3).AddTicks(-1)))
        );
        Assert.Equal("yes", OutcomeCode(come.Attendance.RecordAttendance(Editor(Kbt), Id(1), Starts.AddHours(-3))));
        var current = come.After(it => it.Attendance.RecordAttendance(Editor(Kbt), Id(1), Starts));
        Assert.Equal(RegistrationState.Attended, current.Of(1).State);
        Assert.Equal("so", OutcomeCode(current.Attendance.RecordAttendance(Editor(Kbt), Id(1), Starts)));
        Assert.Equal("registration.has_begun", OutcomeCode(current.Bookings.CancelRegistration(Id(1), true, Starts)));
        Assert.Equal(
            "registration.is_over",
            OutcomeCode(current.Bookings.ChooseAttendanceMode(Id(1), AttendanceMode.Physical, Starts))
        );
    }

    [Fact]
    public void a_check_in_can_be_undone_until_the_activity_is_reported()
    {
        var current = come.After(it => it.Attendance.RecordAttendance(Editor(Kbt), Id(1), Starts));
        var back = current.After(it => it.Attendance.RevertAttendance(Editor(Kbt), Id(1)));
        Assert.Equal(RegistrationState.Registered, back.Of(1).State);
        Assert.Equal("so", OutcomeCode(back.Attendance.RevertAttendance(Editor(Kbt), Id(1))));
        var reported = current
            .After(it => it.RecordAsHeld(Editor(Kbt), null, Ends))
            .After(it => it.MarkAsReported(Editor(Kbt), null, Ends));
        Assert.Equal("activity.is_over", OutcomeCode(reported.Attendance.RevertAttendance(Editor(Kbt), Id(1))));
    }

    [Fact]
    public void only_organisers_can_undo_a_check_in()
    {
        var current = come.After(it => it.Attendance.RecordAttendance(Editor(Kbt), Id(1), Starts));
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(current.Attendance.RevertAttendance(Editor(Bikuben), Id(1)))
        );
    }

    [Fact]
    public void a_person_on_the_waiting_list_can_be_checked_in_and_undoing_restores_their_place()
    {
        var full = OpenWith(new(new(1, []), null, null))
            .RegisterEach([1, 2, 3])
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Starts));
        var current = full.After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(2), Starts));
        Assert.Equal((RegistrationState.Attended, SeatCause.CameAnyway), (current.Of(2).State, current.Of(2).Cause));
        Assert.Equal((2, 1), (current.Seats.Physical!.Attended, current.Seats.Physical.Waiting));

        var back = current.After(it => it.Attendance.RevertAttendance(Editor(Sagatun), Id(2)));
        Assert.Equal(full.Of(2), back.Of(2));
        Assert.Equal(1, back.Seats.Physical!.WaitlistPosition(back.Of(2).Order));
    }

    [Fact]
    public void undoing_a_check_in_does_not_repeat_the_notification_of_a_seat()
    {
        var moved = OpenWith(new(new(1, []), null, null), rules: SeatRules.Usual with { OfferHours = 0 })
            .RegisterEach([1, 2])
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal((RegistrationState.Registered, SeatCause.Withdrawal), (moved.Of(2).State, moved.Of(2).Cause));
        var back = moved
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(2), Starts))
            .After(it => it.Attendance.RevertAttendance(Editor(Sagatun), Id(2)));
        Assert.Equal((RegistrationState.Registered, SeatCause.Free), (back.Of(2).State, back.Of(2).Cause));
    }

    [Fact]
    public void check_in_is_refused_for_a_cancelled_or_unknown_registration_and_for_non_organisers()
    {
        var full = OpenWith(new(new(1, []), null, null))
            .RegisterEach([1, 2])
            .After(it => it.Bookings.CancelRegistration(Id(2), true, Noon))
            .Held();
        Assert.Equal(
            "registration.no_seat",
            OutcomeCode(full.Attendance.RecordAttendance(Editor(Sagatun), Id(2), Ends))
        );
        Assert.Equal(
            "registration.not_found",
            OutcomeCode(full.Attendance.RecordAttendance(Editor(Sagatun), Id(3), Ends))
        );
        Assert.Equal("activity.not_organiser", OutcomeCode(full.Attendance.RecordAttendance(Person(1), Id(1), Ends)));
        Assert.Equal("yes", OutcomeCode(full.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Ends)));
    }

    [Fact]
    public void participants_are_erased_once_after_the_retention_period_and_the_counts_stay()
    {
        var due = Ends.AddDays(SeatRules.Usual.RetentionDays);
        var held = come.Held();
        Assert.Equal(due, held.NextAutomaticChangeAt);
        Assert.Equal("so", OutcomeCode(held.ApplyDueChanges(due.AddTicks(-1))));
        var forgotten = held.After(held.ApplyDueChanges(due));
        Assert.Equal([new RegistrantsForgotten()], held.ApplyDueChanges(due).Events.AsEnumerable());
        Assert.Equal("so", OutcomeCode(forgotten.ApplyDueChanges(due.AddYears(1))));
        Assert.Null(forgotten.NextAutomaticChangeAt);
        Assert.Equal(1, forgotten.Seats.Physical!.Taken);
    }

    /// <summary>A seat that nobody is known to have is nobody's; of what took place the counts stay.</summary>
    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void erasure_cancels_all_seats_offers_and_waiting_places_of_a_cancelled_or_postponed_activity(
        ActivityShape shape
    )
    {
        var halted = OpenWith(new(new(2, []), null, null))
            .RegisterEach([1, 2, 3, 4])
            .After(it => it.Bookings.CancelRegistration(Id(1), true, Noon))
            .Halted(shape);
        var due = halted.Retention.RegistrantsErasureDueAt!.Value;
        var decision = halted.ApplyDueChanges(due);
        Assert.Equal(
            [
                (Id(2), RegistrationState.Cancelled, SeatCause.Erased),
                (Id(3), RegistrationState.Cancelled, SeatCause.Erased),
                (Id(4), RegistrationState.Cancelled, SeatCause.Erased),
            ],
            decision.SeatChanges().Select(it => (it.Registration, it.State, it.Cause))
        );
        Assert.IsType<RegistrantsForgotten>(decision.Events[^1]);
        var after = halted.After(decision);
        Assert.Equal(
            (0, 0, 0),
            (after.Seats.Physical!.Taken, after.Seats.Physical.Offered, after.Seats.Physical.Waiting)
        );
        Assert.Null(after.NextAutomaticChangeAt);
        Assert.Empty(after.Reshaped(To(ActivityShape.Physical).At(due.AddDays(30)), due).WaitingList());
    }

    /// <summary>Nobody said whether it was held, until somebody puts it off or moves it.</summary>
    [
        Theory,
        InlineData(ActivityShape.Postponed),
        InlineData(ActivityShape.Physical),
        InlineData(ActivityShape.Digital)
    ]
    public void the_seats_of_erased_participants_stay_counted_until_the_activity_is_rescheduled(ActivityShape shape)
    {
        var due = Ends.AddDays(SeatRules.Usual.RetentionDays);
        var forgotten = come.After(it => it.ApplyDueChanges(due));
        Assert.Equal(1, forgotten.Seats.Physical!.Taken);
        var change = To(shape);
        var decision = forgotten.Reshape(shape == ActivityShape.Postponed ? change : change.At(due.AddDays(30)), due);
        Assert.Equal(
            (Id(1), RegistrationState.Cancelled, SeatCause.Erased),
            decision.SeatChanges().Select(it => (it.Registration, it.State, it.Cause)).Single()
        );
    }

    /// <summary>What was moved has new people, and they are forgotten in turn.</summary>
    [Fact]
    public void participants_registering_after_an_erasure_get_a_new_erasure_date()
    {
        var (due, starts) = (Ends.AddDays(SeatRules.Usual.RetentionDays), Starts.AddYears(1));
        var forgotten = come.Halted().After(it => it.ApplyDueChanges(due));
        var moved = forgotten.Reshaped(To(ActivityShape.Physical).At(starts), due);
        Assert.Null(moved.Retention.RegistrantsErasureDueAt);
        Assert.Equal(0, moved.Seats.Physical!.Taken);
        var again = moved.After(it => it.SignUps.Register(Person(2), Id(2), SeatRequest(), [], due));
        Assert.Equal(Ends.AddYears(1).AddDays(SeatRules.Usual.RetentionDays), again.Retention.RegistrantsErasureDueAt);
    }
}
