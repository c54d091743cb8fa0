using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

public class CheckingTimes
{
    private static readonly WeeklyTime monday = new([DayOfWeek.Monday], new(10, 0), new(14, 0));
    private static readonly WeeklyTimes valid = WeeklyTimes.None with { Times = [monday] };
    private static readonly DateOnly day = new(2027, 2, 1);

    [Fact]
    public void accepts_a_week() =>
        Assert.Null((valid with { Times = [monday, monday with { OfMonth = WeekOfMonth.Last }] }).Check());

    [Fact]
    public void accepts_no_times_at_all() => Assert.Null(WeeklyTimes.None.Check());

    [Fact]
    public void names_the_time_that_ends_before_it_starts() =>
        Assert.Equal(
            WeeklyRefusals.EndsTooEarly with
            {
                Elements = [1],
            },
            (valid with { Times = [monday, monday with { Ends = new(10, 0) }] }).Check()
        );

    [Fact]
    public void refuses_times_without_any_date() =>
        Assert.Equal(
            WeeklyRefusals.NoDate with
            {
                Elements = [0],
            },
            (valid with { From = day.AddDays(1), Until = day.AddDays(6) }).Check()
        );

    [Fact]
    public void refuses_the_default_date_as_the_last_day() =>
        Assert.Equal(WeeklyRefusals.NoDate with { Elements = [0] }, (valid with { Until = DateOnly.MinValue }).Check());

    /// <summary>The only Monday of the period is 17 May.</summary>
    [Fact]
    public void counts_no_holiday_as_a_date() =>
        Assert.Equal(
            WeeklyRefusals.NoDate with
            {
                Elements = [0],
            },
            (valid with { From = new(2027, 5, 12), Until = new(2027, 5, 20) }).Check()
        );

    [Fact]
    public void refuses_a_last_day_before_the_first() =>
        Assert.Equal(WeeklyRefusals.EndsBeforeItBegins, (valid with { From = day, Until = day.AddDays(-1) }).Check());

    [Fact]
    public void needs_a_first_week_for_every_second_one()
    {
        var other = valid with { Times = [monday with { Every = 2 }] };
        Assert.Equal(WeeklyRefusals.NoFirstWeek with { Elements = [0] }, other.Check());
        Assert.Null((other with { From = day }).Check());
    }

    [Fact]
    public void refuses_two_rhythms_at_once() =>
        Assert.Equal(
            WeeklyRefusals.TwoRhythms with
            {
                Elements = [0],
            },
            (valid with { From = day, Times = [monday with { Every = 2, OfMonth = WeekOfMonth.First }] }).Check()
        );

    [Fact]
    public void checks_exceptions()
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
