namespace NetworkBackend.Activities.Seating;

/// <summary>The numbers of an activity's seats.</summary>
internal static class PoolViews
{
    private static readonly AttendanceMode[] modes = [AttendanceMode.Physical, AttendanceMode.Digital];

    public static ImmutableArray<PoolView> Of(Activity activity) =>
        [
            .. modes
                .Where(mode => activity.Seats.Of(mode) is not null)
                .Select(mode => ToView(activity, mode, activity.Seats.Of(mode)!)),
        ];

    /// <summary>Attendance is the head count, or the recorded attendance if that is higher.</summary>
    private static PoolView ToView(Activity activity, AttendanceMode mode, SeatPool pool)
    {
        var counted = activity.Reporting.HeadCount?.Of(mode);
        return new(
            Mode: mode,
            Capacity: pool.Plan.Capacity,
            Taken: pool.Taken,
            Offered: pool.Offered,
            Waiting: pool.Waiting,
            Shares: pool.Plan.Shares,
            Attended: Math.Max(pool.Attended, counted ?? 0),
            Held: pool.Reserved
        );
    }
}
