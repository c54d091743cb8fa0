using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.VisitCounts;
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
        return [.. dates.Select((it, i) => new OfferingCountChange(it.Date, Vary(usualPeople, i)))];
    }

    /// <summary>
    /// A house's visits: this month's day by day, and a total for each earlier month, which is one event instead of
    /// twenty. January also has last year's months. Today's figure is left for the visitor to enter.
    /// </summary>
    /// <remarks>A house that has not been open yet this year gets a figure for 1 January, so that the year has one.</remarks>
    public static ImmutableArray<VisitCountChange> VisitsInYear(WeeklyTimes hours, int usualVisits, DateOnly today)
    {
        DateOnly first = new(today.AddMonths(-1).Year, 1, 1);
        var days = hours
            .ScheduledDaysBetween(first, today.AddDays(-1))
            .Select((it, i) => new VisitCountChange(new VisitTally(it.Date), Vary(usualVisits, i)))
            .ToList();
        if (!days.Exists(it => it.Tally.First.Year == today.Year))
        {
            days.Add(new(new VisitTally(new DateOnly(today.Year, 1, 1)), usualVisits));
        }

        var byMonth = days.ToLookup(it => FirstOfMonth(it.Tally.First));
        var totals =
            from month in byMonth
            where month.Key < FirstOfMonth(today)
            select new VisitCountChange(new VisitTally(month.Key, IsMonth: true), month.Sum(it => it.Visits));
        return [.. totals, .. byMonth[FirstOfMonth(today)]];
    }

    /// <summary>A group's first date from today on; null if it has none within four weeks.</summary>
    public static DateOnly? NextDate(WeeklyTimes times, DateOnly today) =>
        times.ScheduledDaysBetween(today, today.AddDays(28)).Select(it => (DateOnly?)it.Date).FirstOrDefault();

    public static IEnumerable<DateOnly> HolidaysInYearFrom(DateOnly first) =>
        Enumerable.Range(0, 365).Select(first.AddDays).Where(it => PublicHolidays.On(it) is not null);

    private static int Vary(int usual, int index) => Math.Max(0, usual + deviations[index % deviations.Length]);

    private static DateOnly FirstOfMonth(DateOnly day) => new(day.Year, day.Month, 1);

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
