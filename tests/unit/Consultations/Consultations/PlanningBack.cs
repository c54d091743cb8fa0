using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class PlanningBack
{
    [Fact]
    public void reminders_keep_the_deadlines_local_hour_across_a_clock_change() =>
        Assert.Equal(
            [new(2026, 3, 23, 11, 0, 0, TimeSpan.Zero), new DateTimeOffset(2026, 3, 30, 10, 0, 0, TimeSpan.Zero)],
            Planning.ReminderTimes(new(2026, 4, 2, 10, 0, 0, TimeSpan.Zero), new(0, 0, 0, [3, 10])).AsEnumerable()
        );

    [Fact]
    public void a_reminder_in_the_hour_skipped_by_summer_time_uses_the_winter_offset() =>
        Assert.Equal(
            new DateTimeOffset(2026, 3, 29, 1, 30, 0, TimeSpan.Zero),
            Planning.ReminderTimes(new(2026, 3, 30, 0, 30, 0, TimeSpan.Zero), new(0, 0, 0, [1])).Single()
        );

    [Fact]
    public void a_reminder_in_the_hour_repeated_by_winter_time_uses_the_first_occurrence() =>
        Assert.Equal(
            new DateTimeOffset(2026, 10, 25, 0, 30, 0, TimeSpan.Zero),
            Planning.ReminderTimes(new(2026, 10, 26, 1, 30, 0, TimeSpan.Zero), new(0, 0, 0, [1])).Single()
        );

    [Fact]
    public void the_reminders_move_with_the_deadline()
    {
        var later = ConsultationChange.None with { Deadline = new(Deadline.AddDays(14), null) };

        var moved = Signing.After(Signing.Edit(Editor(Kbt), basedOn: null, later, Noon, NothingMissing));

        Assert.Equal((Deadline.AddDays(-7), Deadline.AddDays(7)), (Signing.NextDueAt, moved.NextDueAt));
    }

    [Theory, InlineData(21, 10, 3), InlineData(1, 0, 0), InlineData(0, 1, 0), InlineData(0, 0, 1)]
    public void a_plan_with_stops_is_refused(int freeze, int comments, int signOff)
    {
        PlanRule rule = new(freeze, comments, signOff, []);

        var registered = Consultation.None.Create(Editor(Kbt), Found with { Rule = rule }, NothingMissing, Noon);
        var changed = Begun.Edit(
            Editor(Kbt),
            basedOn: null,
            ConsultationChange.None with
            {
                Rule = rule,
            },
            Noon,
            NothingMissing
        );

        Assert.All([registered, changed], it => Assert.Equal("response.no_timetable", OutcomeCode(it)));
    }
}

public class WhatTheClockDoes
{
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
        var late = Begun.After(it => it.BeginSigning(WorkContext(Editor(Kbt), reminders[0].AddHours(1))));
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
            closed.Edit(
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
                byHand.Edit(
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
    public void an_imported_past_consultation_is_not_closed_automatically_until_its_deadline_is_moved()
    {
        var by = NetworkBackend.Callers.Caller.System;
        var brought = Consultation.None.After(
            Consultation.None.Create(by, Found, NothingMissing, Deadline.AddYears(1))
        );
        Assert.Equal(
            (ConsultationState.Discovered, null),
            (brought.After(brought.ApplyDueSteps(Deadline.AddYears(2))).State, brought.NextDueAt)
        );
        var moved = brought.After(
            brought.Edit(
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
            .After(it => it.Reopen(WorkContext(Editor(Kbt)), "Feil tall", "hash"));
        var again = reopened
            .After(reopened.Write(Kbt, 2, "Vi har store innvendinger."))
            .After(it => it.BeginSigning(WorkContext(Editor(Kbt))));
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
    public void no_date_locks_or_abandons_a_text()
    {
        var late = Deadline.AddYears(1);

        Assert.All([Begun, Signing], it =>
            Assert.Equal(it.Response.State, it.After(it.ApplyDueSteps(late)).Response.State)
        );
    }
}
