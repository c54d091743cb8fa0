using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

/// <summary>February 2027 begins on a Monday. Weekdays are numbers, with 1 for Monday.</summary>
public class MovingCancellations
{
    [Theory]
    [InlineData(new[] { 2 }, 9, new[] { 7 }, new[] { 14 })]
    [InlineData(new[] { 2 }, 9, new[] { 3, 5 }, new[] { 10, 12 })]
    [InlineData(new[] { 2 }, 9, new[] { 2, 4 }, new[] { 9 })]
    [InlineData(new[] { 2, 4 }, 11, new[] { 5, 6 }, new[] { 13 })]
    [InlineData(new[] { 2, 5 }, 9, new[] { 4 }, new int[0])]
    [InlineData(new[] { 1 }, 1, new[] { 4 }, new int[0])]
    public void a_coming_cancellation_moves_to_the_days_that_replace_its_day(
        int[] weekdays,
        int cancelled,
        int[] newWeekdays,
        int[] expected
    )
    {
        WeeklyTimes before = new([On(weekdays)], [new(Day(cancelled), null, [])]);

        var after = (before with { Times = [On(newWeekdays)] }).WithCancellationsMoved(before, today: Day(2));

        Assert.Equal(expected, CancelledDays(after));
        Assert.Equal(after, after.WithCancellationsMoved(before, today: Day(2)));
    }

    [Fact]
    public void a_repeated_move_keeps_the_moved_cancellation()
    {
        WeeklyTimes before = new([On(2)], [new(Day(9), null, [], Reason: "Ferie")]);
        var sent = before with { Times = [On(3)] };
        var moved = sent.WithCancellationsMoved(before, Day(1));

        Assert.Equal(moved, sent.WithCancellationsMoved(moved, Day(1)));
    }

    [Fact]
    public void a_moved_cancellation_that_is_left_out_is_taken_back()
    {
        WeeklyTimes before = new([On(2)], [new(Day(9), null, [])]);
        var moved = (before with { Times = [On(3)] }).WithCancellationsMoved(before, Day(1));

        Assert.Empty(CancelledDays(moved.Without(Day(10)).WithCancellationsMoved(moved, Day(1))));
    }

    [Theory, InlineData(true, new int[0]), InlineData(false, new[] { 9 })]
    public void a_move_back_cancels_the_old_day_unless_the_cancellation_was_taken_back(bool isTakenBack, int[] expected)
    {
        WeeklyTimes before = new([On(2)], [new(Day(9), null, [])]);
        var moved = (before with { Times = [On(3)] }).WithCancellationsMoved(before, Day(1));
        var stored = isTakenBack ? moved.Without(Day(10)) : moved;

        var back = (stored with { Times = [On(2)] }).WithCancellationsMoved(stored, Day(1));

        Assert.Equal(expected, CancelledDays(back));
    }

    [Fact]
    public void a_monthly_cancellation_moves_within_its_month()
    {
        WeeklyTimes before = new([On(2) with { OfMonth = WeekOfMonth.First }], [new(Day(2), null, [])]);
        var wanted = before with { Times = [On(4) with { OfMonth = WeekOfMonth.Third }] };

        Assert.Equal([18], CancelledDays(wanted.WithCancellationsMoved(before, Day(1))));
    }

    [Fact]
    public void a_new_day_that_is_confirmed_takes_place()
    {
        WeeklyTimes before = new([On(2)], [new(Day(9), null, []), new(Day(11), null, [], AsUsual: true)]);

        Assert.Empty(CancelledDays((before with { Times = [On(4)] }).WithCancellationsMoved(before, Day(1))));
    }

    [Fact]
    public void one_cancelled_time_of_a_day_leaves_the_other()
    {
        static WeeklyTime Morning(int weekday) => On(weekday) with { Starts = new(9, 0), Ends = new(11, 0) };
        var evening = WeeklyDates.StartAndEndInstants(Day(9), On(2).TimeOfDay).Starts;
        var before = new WeeklyTimes([Morning(2), On(2)], []).WithTimeCancelled(Day(9), evening, true, reason: null);

        var after = (before with { Times = [Morning(4), On(4)] }).WithCancellationsMoved(before, Day(1));

        Assert.Equal([false, true], after.ListedTimesOn(after.ScheduleOn(Day(11))).Select(it => it.IsCancelled));
    }

    private static int[] CancelledDays(WeeklyTimes week) =>
        [.. Enumerable.Range(1, 28).Where(it => week.IsClosedOn(Day(it)) && !week.UsualTimesOn(Day(it)).IsEmpty)];

    private static WeeklyTime On(params int[] weekdays) =>
        new([.. weekdays.Select(it => (DayOfWeek)(it % 7))], new(18, 0), new(20, 0));

    private static DateOnly Day(int day) => new(2027, 2, day);
}
