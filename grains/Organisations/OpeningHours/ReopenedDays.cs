using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>Takes days out of closings, and gives them their own hours back. Pure.</summary>
internal static class ReopenedDays
{
    /// <summary>The times after a reopening. Past days stay closed, unless their closing goes as a whole.</summary>
    public static WeeklyTimes WeekAfter(this CentreHours hours, Reopening reopening, DateOnly today)
    {
        var week = reopening.RemovesException
            ? hours.Week.Without(reopening.From, reopening.Until)
            : WithoutClosings(hours.Week, it => it.Date >= reopening.From && it.Last <= reopening.Until);
        var days =
            from day in new Period(reopening.From, reopening.Until).Days
            where day >= today && hours.Week.IsClosedOn(day)
            where !reopening.RemovesException || !week.IsClosedOn(day)
            select day;
        return days.Aggregate(week, (all, day) => WithOwnHours(all, day, hours.FindClosedDay(day)?.FormerTimes));
    }

    private static WeeklyTimes WithOwnHours(WeeklyTimes week, DateOnly day, ImmutableArray<TimeOfDay>? former)
    {
        if (former is null && !week.IsClosedOn(day))
        {
            return week;
        }

        var times = former ?? WithoutClosings(week, _ => true).ScheduleOn(day).Times;
        return week.With(week.ExceptionWithTimes(day, times));
    }

    private static WeeklyTimes WithoutClosings(WeeklyTimes week, Func<WeeklyException, bool> goes) =>
        week with
        {
            Exceptions = week.Exceptions.RemoveAll(it => it.IsClosing && goes(it)),
        };
}
