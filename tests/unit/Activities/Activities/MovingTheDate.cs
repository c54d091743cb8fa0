using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>From September to November, over the end of summer time: nine o'clock is another instant then.</summary>
public class MovingTheDate
{
    private static readonly DateTimeOffset november = new(2026, 11, 17, 8, 0, 0, TimeSpan.Zero);

    private static readonly Activity planned = Propose(
            Conference with
            {
                Programme =
                [
                    Session(Starts, Starts.AddMinutes(30), "Åpning"),
                    Session(Ends.AddHours(-1), Ends, "Veien videre"),
                ],
                Pools = new(new(2, []), null, null),
            }
        )
        .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon))
        .After(it => it.OpenRegistration(Editor(Sagatun), null, Noon))
        .RegisterEach([1, 2, 3]);

    [Fact]
    public void a_new_date_keeps_the_local_hours_of_the_activity_and_its_programme()
    {
        var moved = planned.Reshaped(To(ActivityShape.Physical).At(november));
        Assert.Equal(new PlannedTime(november, november.AddHours(7), null), moved.Times);
        Assert.Equal(
            [
                (november, november.AddMinutes(30), "Åpning"),
                (november.AddHours(6), november.AddHours(7), "Veien videre"),
            ],
            moved.Facts!.Programme.Select(it => (it.Starts, it.Ends, it.Title))
        );
    }

    /// <summary>
    /// From two days in September to those between which clocks go back: the second day begins at nine as well, a day
    /// and an hour after the first.
    /// </summary>
    [Fact]
    public void a_second_day_keeps_its_local_hours_across_the_end_of_summer_time()
    {
        var (second, saturday) = (Starts.AddDays(1), new DateTimeOffset(2026, 10, 24, 7, 0, 0, TimeSpan.Zero));
        var twoDays = Propose(
            Conference with
            {
                Time = new(new(Starts, null), new(Ends.AddDays(1), null), null),
                Programme = [Session(second, second.AddHours(1), "Dag to")],
            }
        );
        var moved = twoDays.Reshaped(To(ActivityShape.Physical).At(saturday));
        Assert.Equal(
            (saturday.AddHours(25), saturday.AddHours(26)),
            (moved.Facts!.Programme[0].Starts, moved.Facts.Programme[0].Ends)
        );
        Assert.Equal(saturday.AddHours(32), moved.Times.Ends);
    }

    [Fact]
    public void a_new_date_asks_everybody_to_choose_again_and_changes_no_seat()
    {
        var decision = planned.Reshape(To(ActivityShape.Physical).At(november));
        Assert.Equal(
            [
                (Id(1), RegistrationState.Registered),
                (Id(2), RegistrationState.Registered),
                (Id(3), RegistrationState.Waitlisted),
            ],
            decision.SeatChanges().Select(it => (it.Registration, it.State))
        );
        Assert.All(decision.SeatChanges(), it =>
            Assert.Equal((Noon.AddDays(7), SeatCause.Reshaped), (it.ChooseUntil, it.Cause))
        );
    }

    [Fact]
    public void a_move_to_the_current_date_changes_nothing()
    {
        Assert.Equal("so", OutcomeCode(planned.Reshape(To(ActivityShape.Physical).At(Starts))));
        Assert.Equal("so", OutcomeCode(planned.Reshape(To(ActivityShape.Physical).At(Starts, Ends))));
        Assert.Equal(
            "so",
            OutcomeCode(
                planned
                    .Reshaped(To(ActivityShape.Physical).At(november))
                    .Reshape(To(ActivityShape.Physical).At(november))
            )
        );
    }

    [Fact]
    public void a_new_date_and_format_together_raise_the_calendar_sequence_once() =>
        Assert.Equal(planned.Sequence + 1, planned.Reshaped(To(ActivityShape.Digital).At(november)).Sequence);

    [Fact]
    public void a_postponed_activity_gets_a_new_date_format_and_seats_in_one_step()
    {
        var back = planned.Halted().Reshaped(To(ActivityShape.Hybrid, 3).At(november, november.AddHours(7)));
        Assert.Equal((ActivityFormat.Hybrid, november), (back.Format, back.Times.Starts));
        Assert.Equal(RegistrationState.Offered, back.Of(3).State);
    }

    [Fact]
    public void moving_back_restores_the_original_times_and_programme()
    {
        var back = planned
            .Reshaped(To(ActivityShape.Physical).At(november))
            .Reshaped(To(ActivityShape.Physical).At(Starts));
        Assert.Equal(planned.Times, back.Times);
        Assert.Equal(planned.Facts, back.Facts);
    }

    [Fact]
    public void new_times_too_short_for_the_programme_are_refused() =>
        Assert.Equal(
            "activity.session_outside",
            OutcomeCode(planned.Reshape(To(ActivityShape.Physical).At(november, november.AddHours(5))))
        );

    [Fact]
    public void a_public_activity_with_only_a_period_can_get_exact_times()
    {
        var past = Propose(Conference with { Time = new(null, null, "2025") })
            .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon));
        Assert.Equal(
            new PlannedTime(november, november.AddHours(7), null),
            past.Reshaped(To(ActivityShape.Physical).At(november, november.AddHours(7))).Times
        );
    }

    private static ProgrammeSession Session(DateTimeOffset starts, DateTimeOffset ends, string title) =>
        new(new(starts, null), new(ends, null), title, null, null, []);
}
