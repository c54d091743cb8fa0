using NetworkBackend.Offerings;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpenDoors;

/// <summary>
/// A closing covers whole days, but must not cancel what has taken place. So the hours note when each day was closed,
/// whichever command closed it. Pure.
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
            where day <= today.Day && after.IsClosedOn(day) && !earlier.IsClosedOn(day)
            select new ClosedDay(day, today.SavedAt, day == today.Day ? today.VisitedGroups : []);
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

    private static ClosedDay? FindClosedDay(this CentreHours hours, DateOnly day) =>
        hours.ClosedDays?.FirstOrDefault(it => it.Day == day);

    private static IEnumerable<DateOnly> DaysOfClosings(WeeklyTimes week) =>
        week.Exceptions.Where(it => it.IsClosing).SelectMany(it => new Period(it.Date, it.Last).Days).Distinct();
}
