namespace NetworkBackend.Weekly;

/// <summary>
/// Adds one exception so that it has an effect on the days that its author means, or asks which these are. Pure.
/// </summary>
internal static class WeeklyExceptionConflicts
{
    /// <summary>Other times for more days than these mean the days that are open anyway: "10–13 in July".</summary>
    private const int MaxDaysToAsk = 7;

    /// <summary>
    /// The times with the exception. The elements of <see cref="WeeklyRefusals.Overlap"/> are positions among the
    /// earlier exceptions.
    /// </summary>
    public static Outcome<WeeklyTimes> Add(
        this WeeklyTimes week,
        WeeklyException exception,
        Overlap overlap,
        DateOnly today
    )
    {
        if (WeeklyTimes.None.With(exception).Check() is { } invalid)
        {
            return invalid;
        }

        if (exception.Last < today)
        {
            return WeeklyRefusals.ExceptionPast;
        }

        if (WithClosedDayRuleInferred(week, exception) is not { } meant)
        {
            return WeeklyRefusals.ClosedDays;
        }

        // An exception that only confirms the usual times is replaced without asking.
        var added = ClearConflictingDays(week.With(meant), meant, today, it =>
            it.AsUsual || overlap == Overlap.Replace
        );
        var others = FindConflicting(added, meant, today).ToArray();
        if (overlap == Overlap.Ask && others.Length > 0)
        {
            return WeeklyRefusals.Overlap with { Elements = [.. others.Select(it => week.Exceptions.IndexOf(it))] };
        }

        return added;
    }

    /// <summary>The exception with the days that it opens; null if its author has to say.</summary>
    private static WeeklyException? WithClosedDayRuleInferred(WeeklyTimes week, WeeklyException exception)
    {
        if (exception.Times.IsEmpty || exception.OnClosedDays is not null || exception.OpensClosedDays)
        {
            return exception;
        }

        var days = DaysOf(exception).Count();
        var open = (week with { Exceptions = [] }).ScheduledDaysBetween(exception.Date, exception.Last).Count();
        if (open == 0 || open == days)
        {
            return exception with { OnClosedDays = true };
        }

        return days > MaxDaysToAsk ? exception : null;
    }

    /// <summary>
    /// The other exceptions that make a coming day differ from what this one says. "As usual" only answers for the days
    /// that have no other.
    /// </summary>
    private static IEnumerable<WeeklyException> FindConflicting(
        WeeklyTimes week,
        WeeklyException exception,
        DateOnly today
    )
    {
        if (exception.AsUsual)
        {
            return [];
        }

        var alone = week with { Exceptions = [exception] };
        var conflicts =
            from date in DaysOf(exception)
            let meant = alone.ScheduleOn(date).Times
            let day = week.ScheduleOn(date)
            where date >= today && (exception.IsClosing || !meant.IsEmpty) && !day.Times.SequenceEqual(meant)
            select day.Exception!;
        return conflicts.Distinct();
    }

    /// <summary>
    /// Takes the days of an exception from those in its way that yield. Another one may come to light under each.
    /// </summary>
    private static WeeklyTimes ClearConflictingDays(
        WeeklyTimes week,
        WeeklyException exception,
        DateOnly today,
        Func<WeeklyException, bool> yields
    )
    {
        while (FindConflicting(week, exception, today).FirstOrDefault(yields) is { } other)
        {
            var left = DaysOf(other)
                .Where(it => !exception.Covers(it) && week.ScheduleOn(it).Exception == other)
                .ToImmutableArray();
            week = ConsecutiveRuns(left)
                .Aggregate(week.Without(other.Date, other.Until), (times, run) =>
                    times.With(LimitToDays(other, run.First, run.Last))
                );
        }

        return week;
    }

    /// <summary>Some days of an exception. A single one must not open a day that all of them left closed.</summary>
    private static WeeklyException LimitToDays(WeeklyException exception, DateOnly first, DateOnly last) =>
        exception with
        {
            Date = first,
            Until = last == first ? null : last,
            OnClosedDays = exception.Times.IsEmpty ? null : exception.OpensClosedDays,
        };

    /// <summary>The runs of days that follow each other.</summary>
    private static IEnumerable<(DateOnly First, DateOnly Last)> ConsecutiveRuns(ImmutableArray<DateOnly> days) =>
        days.Index()
            .GroupBy(it => it.Item.DayNumber - it.Index, it => it.Item)
            .Select(run => (run.First(), run.Last()));

    private static IEnumerable<DateOnly> DaysOf(WeeklyException exception) =>
        Enumerable
            .Range(exception.Date.DayNumber, exception.Last.DayNumber - exception.Date.DayNumber + 1)
            .Select(DateOnly.FromDayNumber);
}
