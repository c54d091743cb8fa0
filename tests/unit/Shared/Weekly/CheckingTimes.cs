using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

public class CheckingTimes
{
    private static readonly WeeklyTime monday = new([DayOfWeek.Monday], new(10, 0), new(14, 0));
    private static readonly WeeklyTimes valid = WeeklyTimes.None with { Times = [monday] };
    private static readonly DateOnly day = new(2027, 2, 1);

    [Fact]
    public void weekly_and_monthly_times_are_accepted() =>
        Assert.Null((valid with { Times = [monday, monday with { OfMonth = WeekOfMonth.Last }] }).Check());

    [Fact]
    public void a_schedule_without_times_is_accepted() => Assert.Null(WeeklyTimes.None.Check());

    [Fact]
    public void a_time_that_ends_before_its_start_is_refused_with_its_index() =>
        Assert.Equal(
            WeeklyRefusals.EndsTooEarly with
            {
                Elements = [1],
            },
            (valid with { Times = [monday, monday with { Ends = new(10, 0) }] }).Check()
        );

    [Fact]
    public void a_time_with_no_date_in_its_period_is_refused() =>
        Assert.Equal(
            WeeklyRefusals.NoDate with
            {
                Elements = [0],
            },
            (valid with { From = day.AddDays(1), Until = day.AddDays(6) }).Check()
        );

    [Fact]
    public void the_minimum_date_as_the_last_day_is_refused() =>
        Assert.Equal(WeeklyRefusals.NoDate with { Elements = [0] }, (valid with { Until = DateOnly.MinValue }).Check());

    /// <summary>The only Monday of the period is 17 May.</summary>
    [Fact]
    public void a_time_whose_only_date_is_a_holiday_is_refused() =>
        Assert.Equal(
            WeeklyRefusals.NoDate with
            {
                Elements = [0],
            },
            (valid with { From = new(2027, 5, 12), Until = new(2027, 5, 20) }).Check()
        );

    [Fact]
    public void a_last_day_before_the_first_day_is_refused() =>
        Assert.Equal(WeeklyRefusals.EndsBeforeItBegins, (valid with { From = day, Until = day.AddDays(-1) }).Check());

    [Fact]
    public void a_fortnightly_time_needs_a_first_day()
    {
        var other = valid with { Times = [monday with { Every = 2 }] };
        Assert.Equal(WeeklyRefusals.NoFirstWeek with { Elements = [0] }, other.Check());
        Assert.Null((other with { From = day }).Check());
    }

    [Fact]
    public void a_time_that_is_both_fortnightly_and_monthly_is_refused() =>
        Assert.Equal(
            WeeklyRefusals.TwoRhythms with
            {
                Elements = [0],
            },
            (valid with { From = day, Times = [monday with { Every = 2, OfMonth = WeekOfMonth.First }] }).Check()
        );

    [Fact]
    public void a_reversed_contradictory_or_duplicate_exception_is_refused()
    {
        Assert.Equal(
            WeeklyRefusals.ExceptionDays with
            {
                Elements = [0],
            },
            valid.With(new(day, day.AddDays(-1), [])).Check()
        );
        Assert.Equal(
            WeeklyRefusals.ExceptionEndsTooEarly with
            {
                Elements = [0],
            },
            valid.With(new(day, null, [new(new(12, 0), new(11, 0))])).Check()
        );
        Assert.Equal(
            WeeklyRefusals.ExceptionBoth with
            {
                Elements = [0],
            },
            valid.With(new(day, null, [new(new(11, 0), new(12, 0))], AsUsual: true)).Check()
        );
        Assert.Equal(
            WeeklyRefusals.ExceptionTwice with
            {
                Elements = [1],
            },
            (valid with { Exceptions = [new(day, null, []), new(day, day, [])] }).Check()
        );
    }
}
