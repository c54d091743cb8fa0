using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Agendas;

/// <summary>Finds the first days of a period on which anything happens. Pure.</summary>
internal static class FirstAgendaDays
{
    private const int WindowGrowth = 4;

    /// <summary>
    /// Begins with the shortest window that can hold the days, because reading costs something for each activity in
    /// the window, and a large network has something on every day.
    /// </summary>
    /// <param name="period">The days to look through. What began earlier stands under the first one.</param>
    /// <param name="maxDays">The number of days to find.</param>
    /// <param name="read">Returns the occurrences of a window, earliest first.</param>
    public static SortedList<DateOnly, List<Occurrence>> Find(
        Period period,
        int maxDays,
        Func<Period, IEnumerable<Occurrence>> read
    )
    {
        for (long length = Math.Max(1, maxDays); ; length *= WindowGrowth)
        {
            var lastDayNumber = (int)Math.Min(period.FirstDay.DayNumber + length - 1, period.LastDay.DayNumber);
            Period window = new(period.FirstDay, DateOnly.FromDayNumber(lastDayNumber));
            var days = GroupFirstDays(read(window), period.FirstDay, maxDays);
            if (days.Count >= maxDays || window.LastDay == period.LastDay)
            {
                return days;
            }
        }
    }

    private static SortedList<DateOnly, List<Occurrence>> GroupFirstDays(
        IEnumerable<Occurrence> occurrences,
        DateOnly firstDay,
        int maxDays
    )
    {
        SortedList<DateOnly, List<Occurrence>> days = [];
        foreach (var occurrence in occurrences)
        {
            var day = occurrence.Day < firstDay ? firstDay : occurrence.Day;
            if (days.TryGetValue(day, out var ofDay))
            {
                ofDay.Add(occurrence);
            }
            else if (days.Count < maxDays)
            {
                days.Add(day, [occurrence]);
            }
            else
            {
                break;
            }
        }

        return days;
    }
}
