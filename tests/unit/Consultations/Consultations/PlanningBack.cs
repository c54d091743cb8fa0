using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class PlanningBack
{
    [Fact]
    public void planned_steps_keep_the_deadlines_local_hour_across_a_clock_change()
    {
        // From summer time back into winter time: the same hour there is another one in UTC.
        var plan = Planning.CalculatePlan(new(2026, 4, 2, 10, 0, 0, TimeSpan.Zero), new(21, 10, 3, []));
        Assert.Equal(new DateTimeOffset(2026, 3, 12, 11, 0, 0, TimeSpan.Zero), plan.DraftFreeze);
        Assert.Equal(new DateTimeOffset(2026, 3, 23, 11, 0, 0, TimeSpan.Zero), plan.CommentStop);
        Assert.Equal(new DateTimeOffset(2026, 3, 30, 10, 0, 0, TimeSpan.Zero), plan.SignOffStop);
    }

    [Fact]
    public void a_step_in_the_hour_skipped_by_summer_time_uses_the_winter_offset() =>
        Assert.Equal(
            new DateTimeOffset(2026, 3, 29, 1, 30, 0, TimeSpan.Zero),
            Planning.CalculatePlan(new(2026, 3, 30, 0, 30, 0, TimeSpan.Zero), new(1, 1, 1, [])).SignOffStop
        );

    [Fact]
    public void a_step_in_the_hour_repeated_by_winter_time_uses_the_first_occurrence() =>
        Assert.Equal(
            new DateTimeOffset(2026, 10, 25, 0, 30, 0, TimeSpan.Zero),
            Planning.CalculatePlan(new(2026, 10, 26, 1, 30, 0, TimeSpan.Zero), new(1, 1, 1, [])).SignOffStop
        );

    [Fact]
    public void the_plan_moves_with_the_deadline()
    {
        var moved = Begun.After(
            Begun.ChangeAndResumeSignOff(
                Editor(Kbt),
                null,
                new(null, null, null, new(Deadline.AddDays(14), null), null, null, null),
                Noon,
                NothingMissing
            )
        );
        Assert.Equal(
            (Begun.EnforcedTimeLimits.DraftFreeze.AddDays(14), Begun.EnforcedTimeLimits.SignOffStop.AddDays(14)),
            (moved.EnforcedTimeLimits.DraftFreeze, moved.EnforcedTimeLimits.SignOffStop)
        );
        Assert.Equal(moved.EnforcedTimeLimits.DraftFreeze, moved.NextDueAt);
    }

    [Theory]
    [InlineData(10, 21, 3)]
    [InlineData(21, 3, 10)]
    public void a_plan_with_steps_out_of_order_is_refused(int freeze, int comments, int signOff) =>
        Assert.Equal(
            "consultation.plan_out_of_order",
            OutcomeCode(
                Consultation.None.Register(
                    Editor(Kbt),
                    Found with
                    {
                        Rule = new(freeze, comments, signOff, []),
                    },
                    NothingMissing,
                    Noon
                )
            )
        );
}

public class WhatTheClockDoes
{
    [Fact]
    public void the_draft_is_frozen_at_the_planned_time()
    {
        Assert.Equal("so", OutcomeCode(Begun.ApplyDueSteps(Begun.EnforcedTimeLimits.DraftFreeze.AddMicroseconds(-1))));
        Assert.Equal(
            ResponseState.Frozen,
            Begun.After(Begun.ApplyDueSteps(Begun.EnforcedTimeLimits.DraftFreeze)).Response.State
        );
    }

    [Fact]
    public void a_draft_reopened_after_the_planned_freeze_is_not_frozen_again()
    {
        var later = Begun.EnforcedTimeLimits.DraftFreeze.AddDays(1);
        var frozen = Begun.After(Begun.ApplyDueSteps(later));
        var reopened = frozen.After(it =>
            it.Reopen(WorkContext(Editor(Kbt), frozen.EnforcedTimeLimits, later), "Nytt forslag", "hash")
        );
        Assert.Equal("so", OutcomeCode(reopened.ApplyDueSteps(later.AddDays(1))));
        Assert.Equal(ResponseState.Drafting, reopened.Response.State);
    }

    [Fact]
    public void verdicts_are_accepted_at_the_sign_off_stop_and_refused_after()
    {
        var stop = Signing.EnforcedTimeLimits.SignOffStop;
        Assert.Equal("yes", OutcomeCode(Signing.Judge(Signing.VerdictOf(Varres), now: stop)));
        Assert.Equal(
            "response.sign_off_over",
            OutcomeCode(Signing.Judge(Signing.VerdictOf(Varres), now: stop.AddMicroseconds(1)))
        );
        Assert.DoesNotContain(Signing.ApplyDueSteps(stop).Events, it => it is SignOffEnded);
        Assert.Contains(Signing.ApplyDueSteps(stop.AddMicroseconds(1)).Events, it => it is SignOffEnded);
    }

    [Fact]
    public void each_reminder_goes_once_and_only_to_parties_that_have_not_answered()
    {
        var asked = Signing.Signed(Varres);
        var first = Planning.ReminderTimes(asked.Deadline, asked.Rule)[0];
        Assert.Equal(
            [Kbt, Bikuben],
            Assert.IsType<CentresReminded>(Assert.Single(asked.ApplyDueSteps(first).Events)).Centres.AsEnumerable()
        );
        Assert.Equal("so", OutcomeCode(asked.After(asked.ApplyDueSteps(first)).ApplyDueSteps(first.AddHours(1))));
    }

    /// <summary>
    /// Nobody is reminded of what was asked just now, nor twice at once of what passed while nothing ran.
    /// </summary>
    [Fact]
    public void reminders_due_before_signing_are_skipped_and_missed_reminders_are_sent_as_one()
    {
        var reminders = Planning.ReminderTimes(Deadline, PlanRule.Usual);
        var late = Begun
            .Frozen()
            .After(it => it.BeginSigning(WorkContext(Editor(Kbt), Begun.EnforcedTimeLimits, reminders[0].AddHours(1))));
        Assert.Equal("so", OutcomeCode(late.ApplyDueSteps(reminders[0].AddHours(2))));
        var missed = Assert.IsType<CentresReminded>(
            Assert.Single(Signing.ApplyDueSteps(reminders[2].AddHours(1)).Events)
        );
        Assert.Equal(reminders[2], missed.For);
    }

    [Fact]
    public void a_later_deadline_reopens_an_expired_consultation_but_not_one_closed_by_hand()
    {
        var closed = Opened.After(Opened.ApplyDueSteps(Deadline.AddDays(1)));
        var moved = closed.After(
            closed.ChangeAndResumeSignOff(
                Editor(Kbt),
                null,
                new(null, null, null, new(Deadline.AddDays(30), null), null, null, null),
                Deadline.AddDays(1),
                NothingMissing
            )
        );
        Assert.Equal(ConsultationState.Open, moved.State);
        var byHand = Opened.After(Opened.Close(Editor(Kbt)));
        Assert.Equal(
            "consultation.is_closed",
            OutcomeCode(
                byHand.ChangeAndResumeSignOff(
                    Editor(Kbt),
                    null,
                    new(null, null, null, new(Deadline.AddDays(30), null), null, null, null),
                    Noon,
                    NothingMissing
                )
            )
        );
    }

    [Fact]
    public void a_reopened_draft_is_abandoned_when_the_sign_off_stop_moves_into_the_past()
    {
        var later = Noon.AddDays(50);
        var reopened = Signing.After(it =>
            it.Reopen(WorkContext(Editor(Kbt), Signing.EnforcedTimeLimits, later), "Nytt", "hash")
        );
        var moved = reopened.After(
            reopened.ChangeAndResumeSignOff(
                Editor(Kbt),
                null,
                new(null, null, null, new(later.AddDays(1), null), null, null, PlanRule.Usual),
                later,
                NothingMissing
            )
        );
        Assert.Equal(ResponseState.Abandoned, moved.After(moved.ApplyDueSteps(later)).Response.State);
    }

    [Fact]
    public void an_imported_past_consultation_is_not_closed_automatically_until_its_deadline_is_moved()
    {
        var by = NetworkBackend.Callers.Caller.System;
        var brought = Consultation.None.After(
            Consultation.None.Register(by, Found, NothingMissing, Deadline.AddYears(1))
        );
        Assert.Equal(
            (ConsultationState.Discovered, null),
            (brought.After(brought.ApplyDueSteps(Deadline.AddYears(2))).State, brought.NextDueAt)
        );
        var moved = brought.After(
            brought.ChangeAndResumeSignOff(
                by,
                null,
                new(null, null, null, new(Deadline.AddYears(3), null), null, null, null),
                Deadline.AddYears(2),
                NothingMissing
            )
        );
        Assert.Equal(ConsultationState.Closed, moved.After(moved.ApplyDueSteps(Deadline.AddYears(4))).State);
    }

    [Fact]
    public void only_the_operator_can_begin_a_response_after_the_deadline_and_the_draft_does_not_expire()
    {
        NewResponse response = new(Kbt, [Varres], "nb", new(1, [], IfMissed.DoNotSubmit), false, []);
        Assert.Equal(
            "consultation.deadline_passed",
            OutcomeCode(Opened.Response.Begin(Editor(Kbt), Opened, response, NothingMissing, [], Deadline.AddDays(1)))
        );
        Assert.Equal(
            "response.sign_off_over",
            OutcomeCode(Opened.Response.Begin(Editor(Kbt), Opened, response, NothingMissing, [], Deadline))
        );
        var brought = Opened.After(it =>
            it.Begin(NetworkBackend.Callers.Caller.System, Opened, response, NothingMissing, [], Deadline.AddDays(1))
        );
        Assert.Equal(ResponseState.Drafting, brought.After(brought.ApplyDueSteps(Deadline.AddYears(1))).Response.State);
    }

    [Fact]
    public void a_party_whose_signature_lapsed_is_reminded()
    {
        var reopened = Signing
            .Signed(Varres, Bikuben)
            .After(it => it.Reopen(WorkContext(Editor(Kbt), Signing.EnforcedTimeLimits), "Feil tall", "hash"));
        var again = reopened
            .After(reopened.Write(Kbt, 2, "Vi har store innvendinger."))
            .Frozen()
            .After(it => it.BeginSigning(WorkContext(Editor(Kbt), Signing.EnforcedTimeLimits)));
        var reminder = Planning.ReminderTimes(again.Deadline, again.Rule)[0];
        Assert.Equal(
            [Kbt, Varres, Bikuben],
            Assert.IsType<CentresReminded>(Assert.Single(again.ApplyDueSteps(reminder).Events)).Centres.AsEnumerable()
        );
    }

    [Fact]
    public void the_consultation_closes_just_after_its_deadline()
    {
        Assert.Equal("so", OutcomeCode(Opened.ApplyDueSteps(Deadline)));
        Assert.Equal(ConsultationState.Closed, Opened.After(Opened.ApplyDueSteps(Deadline.AddMicroseconds(1))).State);
    }

    [Fact]
    public void catching_up_at_once_gives_the_same_state_as_running_each_due_step()
    {
        var late = Begun.After(Begun.ApplyDueSteps(Deadline.AddDays(1)));
        var step = Begun;
        while (step.NextDueAt is { } next && next <= Deadline.AddDays(1))
        {
            step = step.After(step.ApplyDueSteps(next));
        }

        Assert.Equal((ConsultationState.Closed, ResponseState.Abandoned), (late.State, late.Response.State));
        Assert.Equal(
            (step.State, step.Response.State, step.Response.SignOff),
            (late.State, late.Response.State, late.Response.SignOff)
        );
    }
}
