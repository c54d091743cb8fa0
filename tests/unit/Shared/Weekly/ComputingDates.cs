using System.Globalization;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

public class ComputingDates
{
    private static readonly WeeklyTimes spring = Times([DayOfWeek.Monday, DayOfWeek.Thursday]) with
    {
        From = Day("2027-03-01"),
        Until = Day("2027-05-31"),
    };

    [Fact]
    public void public_holidays_are_skipped_unless_the_schedule_includes_holidays()
    {
        var dates = Dates(spring);
        Assert.Equal(23, dates.Length);
        Assert.Empty(dates.Intersect(["2027-03-25", "2027-03-29", "2027-05-06", "2027-05-17"]));
        Assert.Equal(27, Dates(spring with { OnHolidays = true }).Length);
    }

    [Theory]
    [InlineData("2027-03-23", "2027-03-23T17:00Z")]
    [InlineData("2027-03-30", "2027-03-30T16:00Z")]
    public void weekly_times_keep_their_norwegian_local_hour_across_clock_changes(string day, string starts) =>
        Assert.Equal(
            DateTimeOffset.Parse(starts, CultureInfo.InvariantCulture),
            WeeklyDates
                .StartAndEndInstants(Day(day), Assert.Single(Times([DayOfWeek.Tuesday]).ScheduleOn(Day(day)).Times))
                .Starts
        );

    [Fact]
    public void a_fortnightly_time_counts_from_its_first_week()
    {
        var times = Times([DayOfWeek.Monday], every: 2) with { From = Day("2026-12-14") };
        Assert.Equal(
            ["2026-12-14", "2026-12-28", "2027-01-11", "2027-01-25"],
            Dates(times, "2026-12-01", "2027-01-31")
        );
    }

    /// <summary>A first day in the middle of a week belongs to that week.</summary>
    [Fact]
    public void a_first_day_in_midweek_makes_that_week_the_first_fortnightly_week()
    {
        var times = Times([DayOfWeek.Monday, DayOfWeek.Friday], every: 2) with { From = Day("2027-01-13") };
        Assert.Equal(["2027-01-15", "2027-01-25", "2027-01-29"], Dates(times, "2027-01-01", "2027-01-31"));
    }

    [Theory]
    [InlineData(WeekOfMonth.First, "2027-02-02", "2027-03-02")]
    [InlineData(WeekOfMonth.Fourth, "2027-02-23", "2027-03-23")]
    [InlineData(WeekOfMonth.Last, "2027-02-23", "2027-03-30")]
    public void a_monthly_time_falls_in_the_chosen_week_of_each_month(
        WeekOfMonth week,
        string inFebruary,
        string inMarch
    ) =>
        Assert.Equal(
            [inFebruary, inMarch],
            Dates(Times([DayOfWeek.Tuesday], ofMonth: week), "2027-02-01", "2027-03-31")
        );

    [Fact]
    public void the_last_weekday_of_a_month_can_be_its_final_day() =>
        Assert.Equal(
            ["2027-03-31"],
            Dates(Times([DayOfWeek.Wednesday], ofMonth: WeekOfMonth.Last), "2027-03-01", "2027-03-31")
        );

    [Fact]
    public void a_single_date_can_be_cancelled_and_restored()
    {
        var cancelled = spring.With(new(Day("2027-04-05"), null, []));
        Assert.Equal(["2027-04-05"], Dates(spring).Except(Dates(cancelled)));
        Assert.Equal(22, Dates(cancelled).Length);
        Assert.Equal(spring, cancelled.Without(Day("2027-04-05")));
    }

    [Fact]
    public void the_shortest_of_overlapping_exceptions_applies()
    {
        var christmas = Times([DayOfWeek.Monday, DayOfWeek.Tuesday, DayOfWeek.Wednesday])
            .With(new(Day("2026-12-21"), Day("2027-01-03"), [], Reason: "Stengt i jula"))
            .With(new(Day("2026-12-29"), null, [new(new(11, 0), new(13, 0))]));
        Assert.Equal(["2026-12-29", "2027-01-04"], Dates(christmas, "2026-12-21", "2027-01-04"));
    }

    /// <summary>"Open 10 to 13 in July" opens no Saturday.</summary>
    [Fact]
    public void shorter_hours_for_a_period_apply_only_to_days_with_usual_times()
    {
        var may = Times([DayOfWeek.Monday, DayOfWeek.Friday])
            .With(new(Day("2027-05-14"), Day("2027-05-21"), [new(new(10, 0), new(13, 0))]));
        Assert.Equal(["2027-05-14", "2027-05-21"], Dates(may, "2027-05-14", "2027-05-21"));
        Assert.Equal(new TimeOnly(13, 0), may.ScheduleOn(Day("2027-05-21")).Times[0].Ends);
    }

    [Fact]
    public void a_single_day_exception_opens_a_public_holiday() =>
        Assert.Equal(
            ["2027-05-17"],
            Dates(spring.With(new(Day("2027-05-17"), null, [new(new(9, 0), new(12, 0))])), "2027-05-15", "2027-05-18")
        );

    [Fact]
    public void adjoining_times_on_a_day_are_joined()
    {
        WeeklyTimes times = WeeklyTimes.None with
        {
            Times =
            [
                new([DayOfWeek.Monday], new(12, 0), new(15, 0)),
                new([DayOfWeek.Monday], new(9, 0), new(12, 0)),
                new([DayOfWeek.Monday], new(18, 0), new(20, 0)),
            ],
        };
        Assert.Equal(
            [(9, 15), (18, 20)],
            times.ScheduleOn(Day("2027-02-01")).Times.Select(it => (it.Starts.Hour, it.Ends.Hour))
        );
    }

    private static WeeklyTimes Times(ImmutableArray<DayOfWeek> days, int every = 1, WeekOfMonth? ofMonth = null) =>
        WeeklyTimes.None with
        {
            Times = [new(days, new(18, 0), new(20, 0), every, ofMonth)],
        };

    private static string[] Dates(WeeklyTimes times, string from = "2027-01-01", string until = "2027-12-31") =>
        [
            .. times
                .ScheduledDaysBetween(Day(from), Day(until))
                .Select(it => it.Date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)),
        ];

    private static DateOnly Day(string text) => DateOnly.Parse(text, CultureInfo.InvariantCulture);
}
