using NetworkBackend.Lists.Times;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Matching;

/// <summary>Finds the day on which a group's latest weekly times begin, and lets them begin on another.</summary>
internal static class LatestTimeChanges
{
    /// <summary>Null if its times have never changed.</summary>
    public static DateOnly? FirstDayOf(WeeklyTimes week)
    {
        var latest = WeeklySlots.Latest(week).Times;
        var afterEarlier = week.Times.RemoveRange(latest).Max(it => it.Until)?.AddDays(1);

        // Every second week can begin up to a week after the earlier times have ended.
        var followsAtOnce = latest.All(it =>
            it.From is not { } first || first.AddDays(-WeekdayNames.Week * (it.Every - 1)) <= afterEarlier
        );
        return followsAtOnce ? afterEarlier : latest.Max(it => it.From);
    }

    /// <summary>True if the latest times have begun, or wait for tomorrow only because a time has begun today.</summary>
    /// <param name="now">The time in Norway.</param>
    public static bool ApplyAlready(WeeklyTimes week, DateTime now)
    {
        var today = DateOnly.FromDateTime(now);
        var hasBegunToday = week
            .Times.Where(it => it.Until is null || it.Until >= today)
            .Any(it => it.Days.Contains(today.DayOfWeek) && it.Starts <= TimeOnly.FromDateTime(now));
        return FirstDayOf(week) <= (hasBegunToday ? today.AddDays(1) : today);
    }

    /// <summary>All the times, with the earlier ones lasting until the day before another first day.</summary>
    public static ImmutableArray<WeeklyTime> MoveTo(WeeklyTimes week, DateOnly firstDay)
    {
        var latest = WeeklySlots.Latest(week).Times;
        var formerFirstDay = FirstDayOf(week);
        return [.. week.Times.Select(Move).Where(it => it.From is null || it.Until is null || it.From <= it.Until)];

        WeeklyTime Move(WeeklyTime time)
        {
            if (latest.Contains(time))
            {
                return time.From >= formerFirstDay ? time with { From = KeepRhythm(time, firstDay) } : time;
            }

            var endsWithChange = time.Until?.AddDays(1) == formerFirstDay || time.Until >= firstDay;
            return endsWithChange ? time with { Until = firstDay.AddDays(-1) } : time;
        }
    }

    /// <summary>The first day from one on that is in one of a time's weeks. Day number 0 is a Monday.</summary>
    private static DateOnly KeepRhythm(WeeklyTime time, DateOnly day)
    {
        while (WeekOf(day) != WeekOf(time.From!.Value))
        {
            day = day.AddDays(1);
        }

        return day;

        int WeekOf(DateOnly date) => date.DayNumber / WeekdayNames.Week % time.Every;
    }
}
