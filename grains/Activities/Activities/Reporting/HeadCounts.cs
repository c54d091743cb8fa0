namespace NetworkBackend.Activities;

/// <summary>The rules of an activity's head count. Pure.</summary>
internal static class HeadCounts
{
    private static readonly AttendanceMode[] modes = [AttendanceMode.Physical, AttendanceMode.Digital];

    /// <summary>A mode without a number keeps its count. Null if there is no number at all.</summary>
    public static HeadCount? KeepOmitted(HeadCount? sent, HeadCount? stored) =>
        sent is null or { Physical: null, Digital: null }
            ? null
            : new(sent.Physical ?? stored?.Physical, sent.Digital ?? stored?.Digital);

    public static Refusal? CheckModesExist(Activity activity, HeadCount? counted) =>
        modes.Any(it => counted?.Of(it) is not null && activity.Seats.Of(it) is null)
            ? ActivityRefusals.NoSuchMode
            : null;

    /// <summary>
    /// Pages and figures show the ticks if they are more, so a lower count would be saved and never used. A stored
    /// count that later ticks have passed does not block a report.
    /// </summary>
    /// <param name="day">The day of a running course that is counted; null for the whole activity.</param>
    public static Refusal? CheckCoversTicks(Activity activity, HeadCount? counted, DateOnly? day)
    {
        var changed = modes.Where(it => counted?.Of(it) != activity.Reporting.HeadCount?.Of(it));
        var isTooLow = changed.Any(it => counted?.Of(it) < CountTicks(activity, it, day));
        return isTooLow ? ActivityRefusals.CountBelowTicks : null;
    }

    private static int CountTicks(Activity activity, AttendanceMode mode, DateOnly? day)
    {
        if (day is null)
        {
            return activity.Seats.Of(mode)?.Attended ?? 0;
        }

        var inMode = activity.Seats.All.Values.Where(it => it.Mode == mode);
        return inMode.Where(it => activity.Timeline.DaysAttendedBy(it).Contains(day.Value)).Sum(it => it.Party);
    }
}
