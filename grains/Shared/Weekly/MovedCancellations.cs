namespace NetworkBackend.Weekly;

/// <summary>Keeps a cancelled week cancelled when its date moves to another weekday. Pure.</summary>
/// <remarks>The old day loses its cancellation, so that there is only one to take back. A break keeps its days.</remarks>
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
        var moved = moves.Aggregate(times, (week, move) => MoveCancellation(week, move.Successor, before, move.Day));
        return KeepEarlierMoves(moved, before, today);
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

        var period = WeekOrMonthOf(day, after);
        var lost = period.FindAll(it => IsOnlyIn(before, after, it));
        var gained = period.FindAll(it => IsOnlyIn(after, before, it));
        return lost.Count == gained.Count
            ? [gained[lost.IndexOf(day)]]
            : gained.Where(added => lost.MinBy(it => Math.Abs(it.DayNumber - added.DayNumber)) == day);
    }

    private static List<DateOnly> WeekOrMonthOf(DateOnly day, WeeklyTimes times)
    {
        var isMonthly = times.NotEndedOn(day).All(it => it.OfMonth is not null);
        var first = isMonthly ? new(day.Year, day.Month, 1) : WeeklyDates.MondayOf(day);
        var length = isMonthly ? DateTime.DaysInMonth(day.Year, day.Month) : 7;
        return [.. Enumerable.Range(0, length).Select(first.AddDays)];
    }

    /// <summary>
    /// A repeated change names a cancellation by its old day, on which nothing takes place any more. It stands for the
    /// stored one that the change leaves out.
    /// </summary>
    private static WeeklyTimes KeepEarlierMoves(WeeklyTimes times, WeeklyTimes stored, DateOnly today)
    {
        var omitted = stored.Exceptions.Where(it =>
            it.Date == it.Last && it.Date >= today && IsCancelled(stored, it.Date) && !HasOwnException(times, it.Date)
        );
        var moves =
            from cancellation in omitted
            where !times.UsualTimesOn(cancellation.Date).IsEmpty
            from sent in times.Exceptions
            where sent.Date == sent.Last && !sent.AsUsual && !HasOwnException(stored, sent.Date)
            where sent.Reason == cancellation.Reason && sent.Times.Length == cancellation.Times.Length
            where times.UsualTimesOn(sent.Date).IsEmpty && WeekOrMonthOf(sent.Date, times).Contains(cancellation.Date)
            select (FormerDay: sent.Date, Cancellation: cancellation);
        return moves.Aggregate(times, (week, move) => week.Without(move.FormerDay).With(move.Cancellation));
    }

    private static bool HasOwnException(WeeklyTimes week, DateOnly day) =>
        week.Exceptions.Any(it => it.Date == day && it.Last == day);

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

    private static WeeklyTimes MoveCancellation(WeeklyTimes week, DateOnly day, WeeklyTimes before, DateOnly formerDay)
    {
        var cancelled = Cancel(week, day, before, formerDay);
        return cancelled == week ? week : cancelled.Without(formerDay);
    }

    /// <summary>What somebody has said about the new day itself stays.</summary>
    private static WeeklyTimes Cancel(WeeklyTimes week, DateOnly day, WeeklyTimes before, DateOnly formerDay)
    {
        var schedule = week.ScheduleOn(day);
        if (schedule.Times.IsEmpty || HasOwnException(week, day))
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
