using NetworkBackend.Lists.Times;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Matching;

/// <summary>One weekday with its hours and its weeks.</summary>
/// <param name="Week">Which of <paramref name="Every"/> weeks it is in, counted from the first day of the calendar.</param>
internal readonly record struct WeeklySlot(
    DayOfWeek Day,
    TimeOnly Starts,
    TimeOnly Ends,
    int Every,
    int Week,
    WeekOfMonth? OfMonth
);

/// <summary>Brings weekly times into one form, because the same week can be written in several.</summary>
internal static class WeeklySlots
{
    /// <summary>Day number 0 is a Monday.</summary>
    public static HashSet<WeeklySlot> Of(WeeklyTimes times) =>
        [
            .. from time in times.Times
            from day in time.Days
            let week = ((time.From ?? times.From)?.DayNumber ?? 0) / WeekdayNames.Week % time.Every
            select new WeeklySlot(day, time.Starts, time.Ends, time.Every, week, time.OfMonth),
        ];

    /// <summary>The times that an offering ends up with, once the changes that are planned have begun.</summary>
    public static WeeklyTimes Latest(WeeklyTimes times)
    {
        var lastDay = LastDayOf(times);
        var latest = times.Times.RemoveAll(it => LastDayOf(it, times) != lastDay);
        var firstDay = latest.Any(it => it.From is null) ? null : latest.Min(it => it.From);
        return times with { Times = latest, From = firstDay ?? times.From, Until = lastDay };
    }

    /// <summary>The last day of any of the times; null if one has no end.</summary>
    public static DateOnly? LastDayOf(WeeklyTimes times)
    {
        DateOnly?[] lastDays = [.. times.Times.Select(it => LastDayOf(it, times)).DefaultIfEmpty(times.Until)];
        return lastDays.Contains(null) ? null : lastDays.Max();
    }

    private static DateOnly? LastDayOf(WeeklyTime time, WeeklyTimes times) => new[] { time.Until, times.Until }.Min();
}
