using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

/// <summary>
/// A centre that is open from Monday to Friday, in March 2027. The 1st is a Monday, and Easter is from the 25th to the
/// 29th.
/// </summary>
public class AddingAnException
{
    private static readonly WeeklyTimes week = new(
        [
            new(
                [DayOfWeek.Monday, DayOfWeek.Tuesday, DayOfWeek.Wednesday, DayOfWeek.Thursday, DayOfWeek.Friday],
                new(9, 0),
                new(15, 0)
            ),
        ],
        []
    );

    private static readonly ImmutableArray<TimeOfDay> noon = [new(new(12, 0), new(16, 0))];

    [Fact]
    public void added_hours_for_a_weekend_open_both_days() => Assert.Equal([6, 7], AtNoon(Added(week, Open(6, 7))));

    [Fact]
    public void added_hours_for_easter_open_all_five_days() =>
        Assert.Equal([25, 26, 27, 28, 29], AtNoon(Added(week, Open(25, 29))));

    [Fact]
    public void a_stored_weekend_exception_without_the_closed_days_flag_opens_no_day() =>
        Assert.Empty(AtNoon(week.With(Open(6, 7))));

    [Fact]
    public void added_hours_for_a_longer_period_leave_the_weekend_closed() =>
        Assert.Equal([4, 5, 8, 9, 10, 11], AtNoon(Added(week, Open(4, 11))));

    [Fact]
    public void hours_for_a_short_period_with_closed_days_need_an_explicit_choice()
    {
        Assert.Equal(WeeklyRefusals.ClosedDays, week.Add(Open(5, 7), Overlap.Ask, March(1)).Refusal);
        Assert.Equal([5, 6, 7], AtNoon(Added(week, Open(5, 7) with { OnClosedDays = true })));
        Assert.Equal([5], AtNoon(Added(week, Open(5, 7) with { OnClosedDays = false })));
    }

    [Fact]
    public void a_closing_over_a_shorter_opening_needs_a_choice_to_keep_or_replace()
    {
        var earlier = week.With(Closed(2, 2)).With(Open(10, 10));
        Assert.Equal(
            WeeklyRefusals.Overlap with
            {
                Elements = [1],
            },
            earlier.Add(Closed(1, 14), Overlap.Ask, March(1)).Refusal
        );
        Assert.Equal([10], AtNoon(Added(earlier, Closed(1, 14), Overlap.Keep)));
        Assert.Equal(
            [Closed(1, 14), Closed(2, 2)],
            Added(earlier, Closed(1, 14), Overlap.Replace).Exceptions.AsEnumerable()
        );
    }

    /// <summary>What is left of the earlier one is a Saturday, which it never opened.</summary>
    [Fact]
    public void replacing_an_overlap_leaves_the_earlier_exceptions_other_days_unchanged()
    {
        Assert.Equal([4, 5], AtNoon(Added(week.With(Open(4, 9)), Closed(8, 19), Overlap.Replace)));
        Assert.Empty(AtNoon(Added(week.With(Open(6, 9)), Closed(7, 19), Overlap.Replace)));
    }

    [Fact]
    public void a_closing_replaces_all_nested_and_overlapping_openings() =>
        Assert.Empty(
            Added(week.With(Open(8, 10)).With(Open(9, 9)).With(Open(10, 12)), Closed(8, 14), Overlap.Replace)
                .ScheduledDaysBetween(March(8), March(14))
        );

    [Fact]
    public void a_closing_overrides_days_confirmed_as_usual_without_asking() =>
        Assert.Empty(
            Added(week.With(Closed(9, 10) with { AsUsual = true }), Closed(8, 14))
                .ScheduledDaysBetween(March(8), March(14))
        );

    [Fact]
    public void confirming_a_period_as_usual_does_not_reopen_a_closed_day() =>
        Assert.Empty(
            Added(week.With(Closed(9, 9)), Closed(8, 14) with { AsUsual = true }, Overlap.Replace)
                .ScheduleOn(March(9))
                .Times
        );

    [Fact]
    public void adding_the_same_exception_twice_changes_nothing()
    {
        var once = Added(week.With(Open(4, 9)), Closed(8, 19), Overlap.Replace);
        Assert.Equal(once, Added(once, Closed(8, 19)));
    }

    [Fact]
    public void an_exception_with_past_reversed_or_extreme_dates_is_refused()
    {
        Assert.Equal(WeeklyRefusals.ExceptionPast, week.Add(Closed(2, 3), Overlap.Ask, March(4)).Refusal);
        Assert.Equal("weekly.exception_days", week.Add(Open(9, 8), Overlap.Ask, March(1)).Refusal?.Code);
        Assert.Equal(
            "weekly.exception_days",
            week.Add(new(DateOnly.MaxValue, null, []), Overlap.Ask, March(1)).Refusal?.Code
        );
    }

    private static WeeklyTimes Added(WeeklyTimes to, WeeklyException exception, Overlap overlap = Overlap.Ask) =>
        to.Add(exception, overlap, March(1)).Value!;

    private static int[] AtNoon(WeeklyTimes times) =>
        [
            .. times
                .ScheduledDaysBetween(March(1), March(31))
                .Where(it => it.Times[0] == noon[0])
                .Select(it => it.Date.Day),
        ];

    private static WeeklyException Open(int first, int last) => Closed(first, last) with { Times = noon };

    private static WeeklyException Closed(int first, int last) =>
        new(March(first), last == first ? null : March(last), []);

    private static DateOnly March(int day) => new(2027, 3, day);
}
