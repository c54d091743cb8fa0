using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Notes that a date goes on although its centre is closed. Pure.</summary>
internal static class OfferingClosingOverrides
{
    /// <summary>
    /// The same times, with one day that goes on or no longer does. That is an exception for this day alone, with the
    /// times that it has: one for several days could bring back dates that staff have cancelled. A day without a date
    /// stays as it is.
    /// </summary>
    public static WeeklyTimes OverruleClosing(this WeeklyTimes times, DateOnly day, bool goesOn)
    {
        var planned = times.ScheduleOn(day);
        if (planned.Times.IsEmpty || planned.Exception is { DespiteClosing: true } == goesOn)
        {
            return times;
        }

        if (planned.Exception is { AsUsual: false } changed)
        {
            var confirmed = planned.Times.Select(it => it with { Overnight = it.LooksLikeSlip });
            return times.With(
                new WeeklyException(day, Until: null, [.. confirmed], Reason: changed.Reason, DespiteClosing: goesOn)
                {
                    Cancelled = changed.Cancelled,
                }
            );
        }

        var without = times.Without(day);
        return !goesOn && planned.Exception!.Reason is null && without.ScheduleOn(day).Exception is null
            ? without
            : times.With(
                new WeeklyException(day, Until: null, Times: [], AsUsual: true, planned.Exception?.Reason, goesOn)
            );
    }
}
