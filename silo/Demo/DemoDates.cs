using NetworkBackend.Calendars;
using NetworkBackend.OpenDoors;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Weekly;

namespace NetworkBackend.Silo.Demo;

/// <summary>Dates the examples from the moment at which the demo is loaded. Pure.</summary>
internal static class DemoDates
{
    /// <summary>So many days ago, but within this month.</summary>
    public static DateTimeOffset DaysAgoWithinMonth(DateTimeOffset now, int daysAgo)
    {
        var today = Oslo.DayOf(now);
        var day = today.AddDays(-Math.Min(daysAgo, today.Day - 1));
        var morning = Oslo.InstantOfLocalTime(day.ToDateTime(new TimeOnly(9, 0)));
        return morning <= now ? morning : Oslo.InstantOfLocalTime(day.ToDateTime(TimeOnly.MinValue));
    }

    /// <summary>The first working day that is at least so many days ahead.</summary>
    public static DateOnly WorkingDayAhead(DateTimeOffset now, int daysAhead)
    {
        var day = Oslo.DayOf(now).AddDays(daysAhead);
        while (
            day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday
            || PublicHolidays.On(day) is not null
            || PublicHolidays.EveOn(day) is not null
        )
        {
            day = day.AddDays(1);
        }

        return day;
    }

    /// <summary>
    /// Answers "as usual" for each season that the desk asks about while the hours count as checked. Otherwise no
    /// centre is open on Christmas Eve, and every desk begins with an overdue task.
    /// </summary>
    public static ImmutableArray<WeeklyException> UsualHoursForSeasons(DateOnly today) =>
        [
            .. Enumerable
                .Range(0, OpeningDays.DaysUntilUnchecked)
                .Select(days => Seasons.QuestionAskedOn(today.AddDays(days)))
                .OfType<SeasonQuestion>()
                .Distinct()
                .Select(season => new WeeklyException(season.From, season.Until, [], AsUsual: true)),
        ];
}
