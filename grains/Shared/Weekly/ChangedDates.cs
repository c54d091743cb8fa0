namespace NetworkBackend.Weekly;

/// <summary>
/// Single dates of a series: adding and cancelling them, and what becomes of them when the series changes. Pure.
/// </summary>
internal static class ChangedDates
{
    /// <summary>
    /// The new times, in which no coming date outlives its series: "this Tuesday at 19" is off when the group moves to
    /// Wednesdays or ends before it. The exception stays, so that it applies again if the series comes back. An extra
    /// date stays on within the first and the last day.
    /// </summary>
    public static WeeklyTimes WithOrphanedDatesDisabled(this WeeklyTimes times, WeeklyTimes before, DateOnly today) =>
        times with
        {
            Exceptions =
            [
                .. times.Exceptions.Select(it =>
                    it.Date >= today && OutlivesItsSeries(it, before, times) ? it with { OnClosedDays = false } : it
                ),
            ],
        };

    /// <summary>
    /// The exception that adds a time to those of a day. What a cancellation said is not about the new time.
    /// </summary>
    public static WeeklyException ExceptionAddingTime(this WeeklyTimes times, DateOnly date, TimeOfDay time)
    {
        var day = times.ScheduleOn(date);
        var earlier = day.Times.IsEmpty ? null : day.Exception;
        var allDays = day
            .Times.Append(time)
            .DistinctBy(it => (it.Starts, it.Ends))
            .Select(it => it == time ? it : it with { Overnight = it.LooksLikeSlip });
        return new(
            date,
            null,
            [.. allDays.OrderBy(it => it.Starts)],
            Reason: earlier?.Reason,
            DespiteClosing: earlier?.DespiteClosing ?? false
        )
        {
            Cancelled = earlier?.Cancelled?.RemoveAll(it => it.Starts == time.Starts) is [_, ..] others ? others : null,
        };
    }

    /// <summary>The exception that gives a day times back. They need no new confirmation.</summary>
    public static WeeklyException ExceptionWithTimes(
        this WeeklyTimes week,
        DateOnly day,
        ImmutableArray<TimeOfDay> times
    )
    {
        var usual = (week with { Exceptions = [] }).ScheduleOn(day).Times;
        return times.SequenceEqual(usual)
            ? new(day, Until: null, Times: [], AsUsual: true)
            : new(day, Until: null, [.. times.Select(it => it with { Overnight = it.LooksLikeSlip })]);
    }

    /// <summary>True for a date of the series and for an extra one, also if it is cancelled already.</summary>
    public static bool CanCancelDate(this WeeklyTimes times, DateOnly date) =>
        !times.UsualTimesOn(date).IsEmpty
        || !times.ScheduleOn(date).Times.IsEmpty
        || times.Exceptions.Any(it => it.IsClosing && (it.Date, it.Last) == (date, date));

    private static bool OutlivesItsSeries(WeeklyException exception, WeeklyTimes before, WeeklyTimes after)
    {
        var day = exception.Date;
        var storedException = before.Exceptions.FirstOrDefault(it =>
            (it.Date, it.Last) == (day, day) && it.Times.SequenceEqual(exception.Times)
        );
        if (
            storedException is null
            || exception is not { OnClosedDays: null, OpensClosedDays: true, Times.IsEmpty: false }
            || !after.UsualTimesOn(day).IsEmpty
        )
        {
            return false;
        }

        // The first case is the same change once more.
        return !storedException.OpensClosedDays
            || !before.UsualTimesOn(day).IsEmpty
            || (before.AppliesOn(day) && !after.AppliesOn(day));
    }
}
