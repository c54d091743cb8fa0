using NetworkBackend.Shared.Calendars;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpenDoors;

/// <summary>Takes days out of closings. Pure.</summary>
internal static class ReopenedDays
{
    /// <summary>The times after a reopening. Days that have passed stay closed, unless their closing goes as a whole.</summary>
    public static WeeklyTimes WeekAfter(this CentreHours hours, Reopening reopening, DateOnly today)
    {
        var week = hours.Week with
        {
            Exceptions = hours.Week.Exceptions.RemoveAll(it =>
                it.IsClosing && it.Date >= reopening.From && it.Last <= reopening.Until
            ),
        };
        var days = new Period(reopening.From, reopening.Until).Days.Where(it => it >= today);
        return days.Aggregate(week, OpenWithinLongerClosing);
    }

    private static WeeklyTimes OpenWithinLongerClosing(WeeklyTimes week, DateOnly day) =>
        week.IsClosedOn(day) ? week.With(new(day, Until: null, Times: [], AsUsual: true)) : week;
}
