using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

/// <summary>
/// A group on Tuesdays in February 2027. It begins later on the 16th, and has an extra date on Saturday the 20th.
/// </summary>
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
    public void a_new_time_of_day_keeps_the_changed_date_and_the_extra_date() =>
        Assert.Equal([16, 20], OwnDates(before with { Times = [tuesdays with { Starts = new(17, 0) }] }));

    [Fact]
    public void a_new_weekday_drops_the_changed_date_and_keeps_the_extra_date() =>
        Assert.Equal([20], OwnDates(wednesdays));

    [Fact]
    public void a_new_rhythm_drops_the_changed_date_and_keeps_the_extra_date() =>
        Assert.Equal([20], OwnDates(before with { Times = [tuesdays with { Every = 2 }], From = Day(9) }));

    [Fact]
    public void removing_all_fixed_times_drops_the_changed_date_and_keeps_the_extra_date() =>
        Assert.Equal([20], OwnDates(before with { Times = [] }));

    [Fact]
    public void a_new_last_day_drops_later_changed_and_extra_dates() =>
        Assert.Empty(OwnDates(before with { Until = Day(9) }));

    [Fact]
    public void a_new_first_day_drops_earlier_changed_and_extra_dates() =>
        Assert.Empty(OwnDates(before with { From = Day(23) }));

    [Fact]
    public void an_extra_date_added_together_with_a_new_last_day_is_kept() =>
        Assert.Equal([25], OwnDates(before.With(new(Day(25), null, [later])) with { Until = Day(9) }));

    [Fact]
    public void applying_the_same_series_change_twice_changes_nothing()
    {
        var once = wednesdays.WithOrphanedDatesDisabled(before, Day(1));
        Assert.Equal(once, wednesdays.WithOrphanedDatesDisabled(once, Day(1)));
    }

    [Fact]
    public void returning_to_the_old_weekday_restores_the_changed_date()
    {
        var moved = wednesdays.WithOrphanedDatesDisabled(before, Day(1));
        Assert.Equal(
            later,
            Assert.Single(
                (moved with { Times = [tuesdays] }).WithOrphanedDatesDisabled(moved, Day(1)).ScheduleOn(Day(16)).Times
            )
        );
    }

    [Fact]
    public void an_extra_time_is_added_to_the_usual_time_only_once()
    {
        TimeOfDay morning = new(new(10, 0), new(12, 0));
        var added = before.With(before.ExceptionAddingTime(Day(9), morning));
        Assert.Equal([morning, tuesdays.TimeOfDay], added.ScheduleOn(Day(9)).Times.AsEnumerable());
        Assert.Equal(added, added.With(added.ExceptionAddingTime(Day(9), morning)));
    }

    [Fact]
    public void an_extra_date_can_be_cancelled_but_a_day_without_times_cannot() =>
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
                .WithOrphanedDatesDisabled(before, Day(1))
                .ScheduledDaysBetween(Day(1), Day(28))
                .Where(it => it.Times[0] == later)
                .Select(it => it.Date.Day),
        ];

    private static DateOnly Day(int day) => new(2027, 2, day);
}
