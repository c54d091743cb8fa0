using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Matching;

/// <summary>Converts between an activity's instants and the days and hours that lists have.</summary>
internal static class ActivityDates
{
    private static readonly TimeZoneInfo oslo = TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo");

    public static DateTime ToLocal(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, oslo).DateTime;

    public static DatedTime ToDatedTime(DateTimeOffset starts, DateTimeOffset ends)
    {
        var (day, start) = ToLocal(starts);
        return new(day, new(start, TimeOnly.FromDateTime(ToLocal(ends))));
    }

    /// <summary>Each day of a course, or the activity's one date; none while only its period is known.</summary>
    public static DatedTime[] DatesOf(ActivityView activity)
    {
        if (!activity.CourseDays.IsEmpty)
        {
            return [.. activity.CourseDays.Select(it => ToDatedTime(it.Starts, it.Ends))];
        }

        return activity is { Starts: { } starts, Ends: { } ends } ? [ToDatedTime(starts, ends)] : [];
    }

    /// <summary>True for a course, and for what lasts longer than a row can say.</summary>
    public static bool HasSeveralDays(ActivityView activity) =>
        !activity.CourseDays.IsEmpty || activity.Ends - activity.Starts > TimeSpan.FromDays(1);

    /// <summary>True if it begins on a day, or lasts through it.</summary>
    public static bool IsOn(ActivityView activity, DateOnly day)
    {
        var lastsThrough = activity.CourseDays.IsEmpty && HasSeveralDays(activity) && activity.Days.Contains(day);
        return lastsThrough || DatesOf(activity).Any(it => it.Day == day);
    }

    public static DateTime StartOf(DatedTime date) => date.Day.ToDateTime(date.Time.Starts);

    public static ActivityTime ToActivityTime(DatedTime date) =>
        new(AtLocal(StartOf(date)), AtLocal(StartOf(date) + date.Time.Length), Period: null);

    private static Moment AtLocal(DateTime local) => new(Instant: null, local);
}
