using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Silo.Demo;

/// <summary>Dates the examples from the moment at which the demo is loaded. Pure.</summary>
internal static class DemoDates
{
    private static readonly int[] deviations = [0, 2, -1, 1, -2, 3];

    /// <summary>The morning of the day so many days ago; midnight if that morning is still to come.</summary>
    public static DateTimeOffset MorningDaysAgo(DateTimeOffset now, int daysAgo)
    {
        var day = Oslo.DayOf(now).AddDays(-daysAgo);
        var morning = Oslo.InstantOfLocalTime(day.ToDateTime(new TimeOnly(9, 0)));
        return morning <= now ? morning : Oslo.InstantOfLocalTime(day.ToDateTime(TimeOnly.MinValue));
    }

    /// <summary>The first working day that is at least so many days ahead.</summary>
    public static DateOnly WorkingDayAhead(DateTimeOffset now, int daysAhead) =>
        StepToWorkingDay(Oslo.DayOf(now).AddDays(daysAhead), step: 1);

    /// <summary>The last working day that is at least so many days ago.</summary>
    public static DateOnly WorkingDayAgo(DateTimeOffset now, int daysAgo) =>
        StepToWorkingDay(Oslo.DayOf(now).AddDays(-daysAgo), step: -1);

    /// <summary>
    /// Answers "as usual" for each season that the desk asks about while the hours count as checked. Otherwise no
    /// centre is open on Christmas Eve, and every desk begins with an overdue task.
    /// </summary>
    public static ImmutableArray<WeeklyException> AsUsualAnswersForSeasons(DateOnly today) =>
        [
            .. Enumerable
                .Range(0, OpeningDays.DaysUntilUnchecked)
                .Select(days => Seasons.QuestionAskedOn(today.AddDays(days)))
                .OfType<SeasonQuestion>()
                .Distinct()
                .Select(season => new WeeklyException(season.From, season.Until, [], AsUsual: true)),
        ];

    /// <summary>
    /// Figures around the usual number, for the dates of a group since it began. Today's is left for the visitor to
    /// enter, except on 1 January, when the year would have none.
    /// </summary>
    public static ImmutableArray<OfferingCountChange> CountsSinceStart(
        WeeklyTimes times,
        int usualPeople,
        DateOnly today
    )
    {
        var last = today.DayOfYear == 1 ? today : today.AddDays(-1);
        var dates = times.ScheduledDaysBetween(times.From ?? today, last);
        return
        [
            .. dates.Select(
                (it, i) => new OfferingCountChange(it.Date, usualPeople + deviations[i % deviations.Length])
            ),
        ];
    }

    public static IEnumerable<DateOnly> HolidaysInYearFrom(DateOnly first) =>
        Enumerable.Range(0, 365).Select(first.AddDays).Where(it => PublicHolidays.On(it) is not null);

    private static DateOnly StepToWorkingDay(DateOnly day, int step)
    {
        while (
            day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday
            || PublicHolidays.On(day) is not null
            || PublicHolidays.EveOn(day) is not null
        )
        {
            day = day.AddDays(step);
        }

        return day;
    }
}
