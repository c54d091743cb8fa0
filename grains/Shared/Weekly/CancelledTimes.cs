namespace NetworkBackend.Weekly;

/// <summary>A time of an offering's day. One that is cancelled stays listed, so that nobody comes in vain.</summary>
internal readonly record struct ListedTime(TimeOfDay Time, bool IsCancelled);

/// <summary>Cancels and restores single times of a day, and leaves its other times. Pure.</summary>
internal static class CancelledTimes
{
    /// <summary>The times of a day with the cancelled ones, earliest first. A public holiday has none.</summary>
    public static IEnumerable<ListedTime> ListedTimesOn(this WeeklyTimes week, DaySchedule day)
    {
        if (day is { Exception.IsClosing: true, Holiday: null })
        {
            var cancelled = day.Exception.Cancelled ?? week.UsualTimesOn(day.Date);
            return cancelled.Select(it => new ListedTime(it, IsCancelled: true));
        }

        var remaining = day.Times.Select(it => new ListedTime(it, IsCancelled: false));
        if (day.Times.IsEmpty || day.Exception?.Cancelled is not { } others)
        {
            return remaining;
        }

        return others
            .Select(it => new ListedTime(it, IsCancelled: true))
            .Concat(remaining)
            .OrderBy(it => it.Time.Starts);
    }

    /// <summary>An activity that gives a time seats need not start exactly then. Null on a day off.</summary>
    public static ListedTime? NearestTimeOn(this WeeklyTimes week, DateOnly day, DateTimeOffset starts) =>
        week.ListedTimesOn(week.ScheduleOn(day))
            .OrderBy(it => (WeeklyDates.StartAndEndInstants(day, it.Time).Starts - starts).Duration())
            .Cast<ListedTime?>()
            .FirstOrDefault();

    /// <summary>Cancels the time that is nearest to a start, or restores it.</summary>
    public static WeeklyTimes WithTimeCancelled(
        this WeeklyTimes week,
        DateOnly date,
        DateTimeOffset starts,
        bool isCancelled,
        string? reason
    )
    {
        if (week.NearestTimeOn(date, starts) is not { } target || target.IsCancelled == isCancelled)
        {
            return week;
        }

        var day = week.ScheduleOn(date);
        var byState = week.ListedTimesOn(day)
            .ToLookup(it => it == target ? isCancelled : it.IsCancelled, it => it.Time);
        var exception = ExceptionFor(week, date, remaining: [.. byState[false]], cancelled: [.. byState[true]]);
        return week.With(
            exception with
            {
                Reason = byState[true].Any() ? reason ?? day.Exception?.Reason : null,
                DespiteClosing = !exception.IsClosing && day.Exception is { DespiteClosing: true },
            }
        );
    }

    /// <summary>Programs do not read the cancelled times, so an exception that they send back keeps them.</summary>
    public static WeeklyTimes WithCancelledTimesOf(this WeeklyTimes week, WeeklyTimes stored)
    {
        return week with { Exceptions = [.. week.Exceptions.Select(Complete)] };

        WeeklyException Complete(WeeklyException sent)
        {
            var same = stored.Exceptions.FirstOrDefault(it =>
                (it.Date, it.Last, it.AsUsual) == (sent.Date, sent.Last, sent.AsUsual)
                && it.Times.SequenceEqual(sent.Times)
            );
            return sent with { Cancelled = sent.Cancelled ?? same?.Cancelled };
        }
    }

    private static WeeklyException ExceptionFor(
        WeeklyTimes week,
        DateOnly date,
        ImmutableArray<TimeOfDay> remaining,
        ImmutableArray<TimeOfDay> cancelled
    )
    {
        if (remaining.IsEmpty)
        {
            var areUsual = cancelled.SequenceEqual(week.UsualTimesOn(date));
            return new(date, Until: null, Times: []) { Cancelled = areUsual ? null : cancelled };
        }

        // Beside cancelled times, the remaining ones are spelled out even if they are the usual ones.
        return cancelled.IsEmpty
            ? week.ExceptionWithTimes(date, remaining)
            : WeeklyTimes.None.ExceptionWithTimes(date, remaining) with
            {
                Cancelled = cancelled,
            };
    }
}
