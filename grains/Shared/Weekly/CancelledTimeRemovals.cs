using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Weekly;

/// <summary>Times that staff have cancelled on a day whose other times stay. A step names the start of one.</summary>
internal static class CancelledTimeRemovals
{
    public const string Kind = "time-cancelled";

    public static IEnumerable<Removal> RemovalsBetween(WeeklyTimes before, WeeklyTimes after, DateOnly today) =>
        Removal.RemovalsAndReversalsBetween(RemovalsInForce(before, today), RemovalsInForce(after, today));

    /// <summary>Cancels nothing if the restored day has no time with that start.</summary>
    public static WeeklyTimes WithTimeCancelledAgain(WeeklyTimes week, Removal removal, DateOnly today)
    {
        var starts = removal.TimeInSubjectPart(0);
        var day = Oslo.DayOf(starts);
        var isScheduled = week.ScheduleOn(day).Times.Any(it => StartOf(day, it) == starts);
        return isScheduled && day >= today
            ? week.WithTimeCancelled(day, starts, isCancelled: true, reason: null)
            : week;
    }

    private static Removal[] RemovalsInForce(WeeklyTimes week, DateOnly today) =>
        [
            .. from exception in week.Exceptions
            where !exception.IsClosing && exception.Date >= today
            from time in exception.Cancelled ?? []
            let seconds = StartOf(exception.Date, time).ToUnixTimeSeconds()
            select new Removal(Kind, FormattableString.Invariant($"{seconds}")),
        ];

    private static DateTimeOffset StartOf(DateOnly day, TimeOfDay time) =>
        WeeklyDates.StartAndEndInstants(day, time).Starts;
}
