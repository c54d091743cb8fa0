namespace NetworkBackend.Weekly;

/// <summary>Keeps a cancelled week cancelled when its date moves to another weekday. Pure.</summary>
/// <remarks>The old day keeps its cancellation too, so that it applies again if the series comes back.</remarks>
internal static class MovedCancellations
{
    /// <summary>The new times, in which a day that replaces a coming, cancelled one is cancelled for the same reason.</summary>
    /// <param name="staysOnItsDay">True for a day whose cancellation says nothing about other days.</param>
    public static WeeklyTimes WithCancellationsMoved(
        this WeeklyTimes times,
        WeeklyTimes before,
        DateOnly today,
        Func<DateOnly, bool>? staysOnItsDay = null
    )
    {
        var complete = times.WithCancelledTimesOf(before);
        var moves =
            from day in ComingCancelledDays(before, today)
            where IsCancelled(complete, day) && staysOnItsDay?.Invoke(day) != true
            from successor in FindSuccessors(day, before, times)
            where successor >= today
            select (Day: day, Successor: successor);
        return moves.Aggregate(times, (week, move) => Cancel(week, move.Successor, before, move.Day));
    }

    /// <summary>
    /// The new days that replace a day within its week, or within its month if the series is monthly. They are paired
    /// in order. With more or fewer days than before, each new one replaces the nearest.
    /// </summary>
    public static IEnumerable<DateOnly> FindSuccessors(DateOnly day, WeeklyTimes before, WeeklyTimes after)
    {
        if (!IsOnlyIn(before, after, day))
        {
            return [];
        }

        var isMonthly = after.NotEndedOn(day).All(it => it.OfMonth is not null);
        var first = isMonthly ? new(day.Year, day.Month, 1) : WeeklyDates.MondayOf(day);
        var length = isMonthly ? DateTime.DaysInMonth(day.Year, day.Month) : 7;
        var period = Enumerable.Range(0, length).Select(first.AddDays).ToList();
        var lost = period.FindAll(it => IsOnlyIn(before, after, it));
        var gained = period.FindAll(it => IsOnlyIn(after, before, it));
        return lost.Count == gained.Count
            ? [gained[lost.IndexOf(day)]]
            : gained.Where(added => lost.MinBy(it => Math.Abs(it.DayNumber - added.DayNumber)) == day);
    }

    private static IEnumerable<DateOnly> ComingCancelledDays(WeeklyTimes week, DateOnly today)
    {
        var days =
            from exception in week.Exceptions
            where exception.IsClosing || exception.Cancelled is not null
            from number in Enumerable.Range(
                exception.Date.DayNumber,
                exception.Last.DayNumber - exception.Date.DayNumber + 1
            )
            select DateOnly.FromDayNumber(number);
        return days.Distinct().Where(it => it >= today && IsCancelled(week, it));
    }

    private static bool IsCancelled(WeeklyTimes week, DateOnly day) =>
        week.ScheduleOn(day).Exception is { IsClosing: true } or { Cancelled: not null };

    private static bool IsOnlyIn(WeeklyTimes one, WeeklyTimes other, DateOnly day) =>
        !one.UsualTimesOn(day).IsEmpty && other.UsualTimesOn(day).IsEmpty;

    /// <summary>What somebody has said about the new day itself stays.</summary>
    private static WeeklyTimes Cancel(WeeklyTimes week, DateOnly day, WeeklyTimes before, DateOnly formerDay)
    {
        var schedule = week.ScheduleOn(day);
        if (schedule.Times.IsEmpty || schedule.Exception is { } own && own.Date == own.Last)
        {
            return week;
        }

        var former = before.ScheduleOn(formerDay);
        var reason = former.Exception!.Reason;
        if (former.Times.IsEmpty)
        {
            return week.With(new(day, Until: null, Times: [], Reason: reason));
        }

        // With more or fewer times than before, nobody can tell which one is cancelled.
        var formerTimes = before.ListedTimesOn(former).ToList();
        var pairs = formerTimes.Count == schedule.Times.Length ? formerTimes.Zip(schedule.Times) : [];
        return pairs
            .Where(it => it.First.IsCancelled)
            .Select(it => WeeklyDates.StartAndEndInstants(day, it.Second).Starts)
            .Aggregate(week, (times, starts) => times.WithTimeCancelled(day, starts, isCancelled: true, reason));
    }
}
