using NetworkBackend.Tests.Faults;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Weekly;

public class ChangingTimesFromADay
{
    private static readonly DateOnly first = new(2027, 2, 1);
    private static readonly WeeklyTime tuesdays = new([DayOfWeek.Tuesday], new(18, 0), new(20, 0));
    private static readonly WeeklyTime thursdays = tuesdays with { Days = [DayOfWeek.Thursday] };

    [Fact]
    public void the_old_time_ends_the_day_before_and_a_time_that_stays_is_untouched()
    {
        var fridays = tuesdays with { Days = [DayOfWeek.Friday] };

        var changed = WeeklyChanges.ChangeFrom(Week(tuesdays, fridays), Week(fridays, thursdays), first);

        Assert.Equal(
            Week(tuesdays with { Until = first.AddDays(-1) }, fridays, thursdays with { From = first }),
            changed
        );
    }

    [Fact]
    public void a_monthly_time_whose_only_date_is_a_holiday_does_not_make_the_change_invalid()
    {
        // The only first Thursday of this period is Ascension Day.
        var monthly = thursdays with { OfMonth = WeekOfMonth.First, From = new(2027, 3, 31) };
        var wanted = Week(monthly, tuesdays) with { From = new(2027, 4, 2), Until = new(2027, 5, 10) };

        var changed = WeeklyChanges.ChangeFrom(Week(monthly), wanted, first);

        Assert.Null(changed.Check());
    }

    [Fact]
    public void weekdays_in_another_grouping_give_the_same_dates() =>
        Assert.True(
            WeeklyChanges.HaveSameDates(
                Week(tuesdays, thursdays),
                Week(tuesdays with { Days = [DayOfWeek.Thursday, DayOfWeek.Tuesday] }),
                first
            )
        );

    [Fact]
    public void a_time_that_has_begun_today_changes_from_tomorrow()
    {
        DateTimeOffset evening = new(2027, 2, 2, 18, 0, 0, TimeSpan.FromHours(1));

        Assert.Equal(
            new(2027, 2, 2),
            WeeklyChanges.FirstDayToChange(Week(tuesdays), Week(thursdays), evening.AddMinutes(-1))
        );
        Assert.Equal(new(2027, 2, 3), WeeklyChanges.FirstDayToChange(Week(tuesdays), Week(thursdays), evening));
    }

    [Fact]
    public void random_changes_keep_earlier_dates_and_give_the_wanted_later_ones()
    {
        Random chance = new(Trials.Seed);
        for (var trial = 0; trial < Trials.Size(60, 2000, 12000); trial++)
        {
            var stored = AnyWeek(chance);
            for (var change = first; change < first.AddDays(60); change = change.AddDays(chance.Next(1, 40)))
            {
                var wanted = AnyWeek(chance);
                var changed = WeeklyChanges.ChangeFrom(stored, wanted, change);
                var wrong = Enumerable
                    .Range(-60, 240)
                    .Select(first.AddDays)
                    .Where(day =>
                        !changed.UsualTimesOn(day).SequenceEqual((day < change ? stored : wanted).UsualTimesOn(day))
                    );
                Assert.True(!wrong.Any() && changed.Check() is null, $"seed {Trials.Seed}, trial {trial}, {change}");
                stored = changed;
            }
        }
    }

    private static WeeklyTimes AnyWeek(Random chance)
    {
        WeeklyTimes week;
        do
        {
            WeeklyTime[] times = [.. Enumerable.Range(0, chance.Next(1, 3)).Select(_ => AnyTime())];
            week = Week(times) with { From = AnyDay(-50), Until = AnyDay(20) };
        } while (week.Check() is not null || !week.ScheduledDaysBetween(first.AddDays(60), first.AddDays(200)).Any());

        return week;

        DateOnly? AnyDay(int earliest) => chance.Next(2) == 0 ? null : first.AddDays(earliest + chance.Next(120));

        WeeklyTime AnyTime()
        {
            var time = chance.Next(2) == 0 ? tuesdays : thursdays;
            var rhythm = chance.Next(4);
            return time with
            {
                Every = rhythm == 0 ? 2 : 1,
                OfMonth = rhythm == 1 ? WeekOfMonth.First : null,
                From = AnyDay(-50),
                Until = AnyDay(20),
            };
        }
    }

    private static WeeklyTimes Week(params WeeklyTime[] times) => WeeklyTimes.None with { Times = [.. times] };
}
