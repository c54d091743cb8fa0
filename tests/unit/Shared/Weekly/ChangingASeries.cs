using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

/// <summary>A group on Tuesdays in February 2027. It begins later on the 16th, and has an extra date on Saturday the 20th.</summary>
public class ChangingASeries
{
    private static readonly WeeklyTime tuesdays = new([DayOfWeek.Tuesday], new(18, 0), new(20, 0));
    private static readonly TimeOfDay later = new(new(19, 0), new(21, 0));
    private static readonly WeeklyTimes before = new(
        [tuesdays],
        [new(Day(16), null, [later]), new(Day(20), null, [later])]
    );
    private static readonly WeeklyTimes wednesdays = before with
    {
        Times = [tuesdays with { Days = [DayOfWeek.Wednesday] }],
    };

    [Fact]
    public void keeps_both_for_another_time_of_day() =>
        Assert.Equal([16, 20], OwnDates(before with { Times = [tuesdays with { Starts = new(17, 0) }] }));

    [Fact]
    public void drops_the_changed_date_for_another_weekday() => Assert.Equal([20], OwnDates(wednesdays));

    [Fact]
    public void drops_it_for_another_rhythm() =>
        Assert.Equal([20], OwnDates(before with { Times = [tuesdays with { Every = 2 }], From = Day(9) }));

    [Fact]
    public void drops_it_without_fixed_times() => Assert.Equal([20], OwnDates(before with { Times = [] }));

    [Fact]
    public void drops_both_after_a_new_last_day() => Assert.Empty(OwnDates(before with { Until = Day(9) }));

    [Fact]
    public void drops_both_before_a_new_first_day() => Assert.Empty(OwnDates(before with { From = Day(23) }));

    [Fact]
    public void keeps_a_date_that_comes_with_the_change() =>
        Assert.Equal([25], OwnDates(before.With(new(Day(25), null, [later])) with { Until = Day(9) }));

    [Fact]
    public void changes_nothing_the_second_time()
    {
        var once = wednesdays.AfterSeriesChange(before, Day(1));
        Assert.Equal(once, wednesdays.AfterSeriesChange(once, Day(1)));
    }

    [Fact]
    public void brings_the_date_back_with_the_series()
    {
        var moved = wednesdays.AfterSeriesChange(before, Day(1));
        Assert.Equal(later, Assert.Single((moved with { Times = [tuesdays] }).AfterSeriesChange(moved, Day(1)).ScheduleOn(Day(16)).Times));
    }

    [Fact]
    public void adds_a_time_to_the_usual_one_once()
    {
        TimeOfDay morning = new(new(10, 0), new(12, 0));
        var added = before.With(before.ExceptionAddingTime(Day(9), morning));
        Assert.Equal([morning, tuesdays.TimeOfDay], added.ScheduleOn(Day(9)).Times.AsEnumerable());
        Assert.Equal(added, added.With(added.ExceptionAddingTime(Day(9), morning)));
    }

    [Fact]
    public void can_cancel_an_extra_date_and_no_empty_day() =>
        Assert.Equal(
            (true, true, false),
            (
                before.CanCancelDate(Day(20)),
                before.With(new(Day(20), null, [])).CanCancelDate(Day(20)),
                before.CanCancelDate(Day(21))
            )
        );

    private static int[] OwnDates(WeeklyTimes changed) =>
        [
            .. changed
                .AfterSeriesChange(before, Day(1))
                .ScheduledDaysBetween(Day(1), Day(28))
                .Where(it => it.Times[0] == later)
                .Select(it => it.Date.Day),
        ];

    private static DateOnly Day(int day) => new(2027, 2, day);
}
