using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Finds the dates within about a year that an offering would lose with other weekly times. Pure.</summary>
internal static class LostDates
{
    private const int DaysAhead = 366;

    /// <param name="planned">The new times. The stored dates that differ stay, whichever these have.</param>
    public static ImmutableArray<LostDate> Find(OfferingFacts stored, WeeklyTimes planned, DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        var before = stored.Times;
        var after = (planned with { Exceptions = before.Exceptions }).WithOrphanedDatesDisabled(before, today);
        return
        [
            .. from day in Enumerable.Range(0, DaysAhead + 1).Select(today.AddDays)
            let schedule = before.ScheduleOn(day)
            where before.ListedTimesOn(schedule).Any(it => WeeklyDates.StartAndEndInstants(day, it.Time).Ends > now)
            where !after.ListedTimesOn(after.ScheduleOn(day)).Any() && !StaysInBreak(schedule, after)
            let losesCancellation = schedule.Times.IsEmpty
                && !MovedCancellations.FindSuccessors(day, before, after).Any()
            select new LostDate(day, losesCancellation, stored.NoteOn(day)),
        ];
    }

    /// <summary>A break of several days also cancels the new dates, unless one of that week lies outside it.</summary>
    private static bool StaysInBreak(DaySchedule day, WeeklyTimes after)
    {
        var isInBreak = day.Exception is { IsClosing: true } closing && closing.Last > closing.Date;
        var monday = WeeklyDates.MondayOf(day.Date);
        return isInBreak && !after.ScheduledDaysBetween(monday, monday.AddDays(6)).Any();
    }
}
