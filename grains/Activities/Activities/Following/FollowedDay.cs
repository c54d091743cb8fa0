using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>What becomes of an activity's day that stands for a date of an offering. Pure.</summary>
/// <param name="Day">The activity's day.</param>
/// <param name="From">The offering's date before.</param>
/// <param name="To">The same afterwards; null if it is gone.</param>
internal sealed record FollowedDay(ActivityDay Day, ActivityDay From, ActivityDay? To)
{
    /// <summary>The day's new times; null if it cannot take place.</summary>
    public ActivityDay? NewTimes(DateTimeOffset now)
    {
        if (To is not { } to)
        {
            return null;
        }

        // A start that has passed cannot be announced, but people can still join what is under way.
        var (starts, ends) = ShiftDayTo(to);
        var comingStart = starts > now ? starts : Day.Starts;
        return ends > comingStart ? new(Oslo.DayOf(comingStart), comingStart, ends) : null;
    }

    private (DateTimeOffset Starts, DateTimeOffset Ends) ShiftDayTo(ActivityDay to)
    {
        var hasOwnHours = Day.Ends <= From.Starts || Day.Starts >= From.Ends;
        if (hasOwnHours)
        {
            var sameHour = Oslo.InstantOfLocalTime(to.Day.ToDateTime(Oslo.TimeOf(From.Starts)));
            return (
                Oslo.ShiftByLocalDifference(Day.Starts, From.Starts, sameHour),
                Oslo.ShiftByLocalDifference(Day.Ends, From.Starts, sameHour)
            );
        }

        var starts = ShiftTime(Day.Starts, From.Starts, to.Starts);
        var ends = ShiftTime(Day.Ends, From.Ends, to.Ends);
        return ends > starts ? (starts, ends) : (to.Starts, to.Ends);
    }

    /// <summary>Staff may have moved the activity before they moved the offering.</summary>
    private static DateTimeOffset ShiftTime(DateTimeOffset time, DateTimeOffset from, DateTimeOffset to) =>
        time == to ? time : Oslo.ShiftByLocalDifference(time, from, to);
}
