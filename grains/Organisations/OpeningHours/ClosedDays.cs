using NetworkBackend.Offerings;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// A closing covers whole days, but must not cancel what has taken place, and can be undone. So the hours note when a
/// day was closed and which times it had, whichever command closed it. Pure.
/// </summary>
internal static class ClosedDays
{
    /// <summary>The notes that go with new times; null for none.</summary>
    /// <param name="today">Today, as a closing would find it now.</param>
    public static ImmutableArray<ClosedDay>? AfterChange(CentreHours? before, WeeklyTimes after, ClosedDay today)
    {
        var earlier = before?.Week ?? WeeklyTimes.None;
        if (earlier == after)
        {
            return before?.ClosedDays;
        }

        var kept = (before?.ClosedDays ?? []).Where(it => earlier.IsClosedOn(it.Day) && after.IsClosedOn(it.Day));
        var added =
            from day in DaysOfClosings(after)
            where after.IsClosedOn(day) && !earlier.IsClosedOn(day)
            let former = ReplacedTimes(earlier.ScheduleOn(day), after)
            where day <= today.Day || former is not null
            let visited = day == today.Day ? today.VisitedGroups : []
            select new ClosedDay(day, today.SavedAt, visited) { FormerTimes = former };
        ImmutableArray<ClosedDay> all = [.. kept.Concat(added).OrderBy(it => it.Day)];
        return all.IsEmpty ? null : all;
    }

    /// <summary>True if something on a closed day was over when the closing was saved.</summary>
    public static bool WasClosedAfter(this CentreHours hours, DateOnly day, DateTimeOffset ends) =>
        ends <= hours.FindClosedDay(day)?.SavedAt;

    /// <summary>True if a group had begun, with people in it, when the closing was saved.</summary>
    public static bool WasClosedDuringVisit(
        this CentreHours hours,
        OfferingId group,
        DateOnly day,
        DateTimeOffset starts
    ) => hours.FindClosedDay(day) is { } closed && starts <= closed.SavedAt && closed.VisitedGroups.Contains(group);

    public static ClosedDay? FindClosedDay(this CentreHours hours, DateOnly day) =>
        hours.ClosedDays?.FirstOrDefault(it => it.Day == day);

    /// <summary>An exception that stays beneath the closing applies again by itself, also if staff change it.</summary>
    private static ImmutableArray<TimeOfDay>? ReplacedTimes(DaySchedule before, WeeklyTimes after)
    {
        if (before.Times.IsEmpty || before.Exception is not { } own)
        {
            return null;
        }

        var stays = after.Exceptions.Any(it => !it.IsClosing && (it.Date, it.Last) == (own.Date, own.Last));
        return stays ? null : before.Times;
    }

    private static IEnumerable<DateOnly> DaysOfClosings(WeeklyTimes week) =>
        week.Exceptions.Where(it => it.IsClosing).SelectMany(it => new Period(it.Date, it.Last).Days).Distinct();
}
