using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class RefusingAShape
{
    [Theory, InlineData(1, 1, 1), InlineData(27, 3, 3), InlineData(9999, 12, 31)]
    public void a_mistyped_year_is_refused(int year, int month, int day)
    {
        Moment time = new(null, new DateTime(year, month, day));
        DayMove oneDay = new(new(2026, 9, 15), time);
        var move = To(ActivityShape.Physical);

        Assert.All([move with { Starts = time }, move with { Ends = time }, move with { Days = [oneDay] }], it =>
            Assert.Equal("shape.year", OutcomeCode(Confirmed.Reshape(it)))
        );
    }

    [Fact]
    public void a_format_change_needs_an_editor_of_an_organiser_and_the_current_revision()
    {
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(Opened.DecideScheduleChange(Editor(Varres), null, To(ActivityShape.Digital), "hash", Noon))
        );
        Assert.Equal(
            "role.editor_required",
            OutcomeCode(Opened.DecideScheduleChange(Reader(Kbt), null, To(ActivityShape.Digital), "hash", Noon))
        );
        Assert.Equal(
            "precondition.failed",
            OutcomeCode(
                Opened.DecideScheduleChange(Editor(Kbt), Opened.Revision - 1, To(ActivityShape.Digital), "hash", Noon)
            )
        );
        Assert.Equal(
            "yes",
            OutcomeCode(
                Opened.DecideScheduleChange(Editor(Kbt), Opened.Revision, To(ActivityShape.Digital), "hash", Noon)
            )
        );
    }

    [
        Theory,
        InlineData(ActivityShape.Digital),
        InlineData(ActivityShape.Postponed),
        InlineData(ActivityShape.Cancelled)
    ]
    public void a_held_or_reported_activity_cannot_change_format_or_be_cancelled(ActivityShape shape)
    {
        Assert.Equal("activity.is_over", OutcomeCode(Opened.Held().Reshape(To(shape))));
        Assert.Equal(
            "activity.is_over",
            OutcomeCode(Opened.Held().After(it => it.MarkAsReported(Editor(Sagatun), null, Ends)).Reshape(To(shape)))
        );
    }

    [Theory, InlineData(""), InlineData(" \n")]
    public void a_format_change_without_a_reason_is_refused(string reason) =>
        Assert.Equal(
            "activity.no_reason",
            OutcomeCode(Opened.Reshape(To(ActivityShape.Digital) with { Reason = reason }))
        );

    [Theory]
    [InlineData(ActivityShape.Digital, 3, null, "shape.seats_of_nothing")]
    [InlineData(ActivityShape.Physical, null, 3, "shape.seats_of_nothing")]
    [InlineData(ActivityShape.Postponed, 3, null, "shape.seats_of_nothing")]
    [InlineData(ActivityShape.Cancelled, null, 3, "shape.seats_of_nothing")]
    [InlineData(ActivityShape.Hybrid, 0, 3, "seats.capacity")]
    [InlineData(ActivityShape.Hybrid, 3, 3, "yes")]
    [InlineData(ActivityShape.Hybrid, null, null, "yes")]
    public void seat_pools_that_do_not_fit_the_new_format_are_refused(
        ActivityShape to,
        int? physical,
        int? digital,
        string outcome
    ) => Assert.Equal(outcome, OutcomeCode(Opened.Reshape(To(to, physical, digital))));

    [Fact]
    public void changing_a_digital_activity_to_physical_or_hybrid_needs_physical_seats()
    {
        var digital = OpenWith(new(null, PoolPlan.Unlimited, null), ActivityFormat.Digital);
        Assert.Equal("shape.no_seats", OutcomeCode(digital.Reshape(To(ActivityShape.Hybrid))));
        Assert.Equal("shape.no_seats", OutcomeCode(digital.Reshape(To(ActivityShape.Physical))));
        Assert.Equal("yes", OutcomeCode(digital.Reshape(To(ActivityShape.Physical, 3))));
    }

    [Fact]
    public void seat_shares_for_a_non_organiser_or_without_an_end_date_are_refused()
    {
        Assert.Equal(
            "seats.shares",
            OutcomeCode(Opened.Reshape(To(ActivityShape.Physical) with { Physical = new(9, [new(Bikuben, 1)]) }))
        );
        Assert.Equal(
            "seats.shares_until",
            OutcomeCode(Opened.Reshape(To(ActivityShape.Physical) with { Physical = new(9, [new(Kbt, 1)]) }))
        );
    }

    [Theory, InlineData(ActivityShape.Postponed), InlineData(ActivityShape.Cancelled)]
    public void postponing_or_cancelling_with_a_new_date_is_refused(ActivityShape shape)
    {
        Assert.Equal("shape.date_of_nothing", OutcomeCode(Opened.Reshape(To(shape).At(Starts.AddDays(1)))));
        Assert.Equal(
            "shape.date_of_nothing",
            OutcomeCode(Opened.Reshape(To(shape) with { Ends = new(Ends.AddDays(1), null) }))
        );
    }

    [Fact]
    public void a_past_reversed_or_ambiguous_new_time_is_refused()
    {
        var moved = To(ActivityShape.Physical);
        Assert.Equal("shape.needs_date", OutcomeCode(Opened.Reshape(moved.At(Noon))));
        Assert.Equal(
            "activity.ends_before",
            OutcomeCode(Opened.Reshape(moved with { Ends = new(Ends.AddDays(-1), null) }))
        );
        Assert.Equal("activity.ends_before", OutcomeCode(Opened.Reshape(moved.At(Starts, Starts))));
        Assert.Equal(
            "time.skipped_hour",
            OutcomeCode(Opened.Reshape(moved with { Starts = Local("2027-03-28T02:30") }))
        );
        Assert.Equal(
            "time.doubled_hour",
            OutcomeCode(Opened.Reshape(moved with { Starts = Local("2026-10-25T02:30") }))
        );
        Assert.Equal(
            "time.doubled_hour",
            OutcomeCode(
                Opened.Reshape(moved with { Starts = Local("2026-10-24T09:00"), Ends = Local("2026-10-25T02:30") })
            )
        );
        Assert.Equal(
            "activity.no_time",
            OutcomeCode(Propose(Conference with { Time = new(null, null, "2026-09") }).Reshape(moved.At(Starts)))
        );
    }

    /// <summary>Its day has come while it was postponed: it cannot be open again for a time that is past.</summary>
    [Fact]
    public void resuming_a_postponed_activity_after_its_start_needs_a_new_date()
    {
        Assert.Equal("shape.needs_date", OutcomeCode(Opened.Halted().Reshape(To(ActivityShape.Physical), Starts)));
        Assert.Equal(
            "yes",
            OutcomeCode(Opened.Halted().Reshape(To(ActivityShape.Physical).At(Starts.AddDays(30)), Starts))
        );
    }

    private static Moment Local(string text) =>
        Moment.TryParse(text, out var moment) ? moment : throw new FormatException(text);
}
