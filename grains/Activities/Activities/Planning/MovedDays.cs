using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>Finds the calendar entries that a course leaves behind when its days move. Pure.</summary>
/// <remarks>
/// A course's first day has the activity's id, which moves with it. The id of a later day contains its date, so a move
/// gives it a new id, and the old one has to be cancelled. Pages, feeds and e-mails name fewer days: the dropped ones.
/// </remarks>
internal static class MovedDays
{
    /// <param name="before">The schedule before the change.</param>
    /// <param name="meetings">The days after the change.</param>
    /// <param name="history">The history after the change, whose dropped days are cancelled already.</param>
    public static ImmutableArray<MovedDay> AfterChange(
        Schedule before,
        ImmutableArray<ActivityDay> meetings,
        CourseHistory history,
        DateTimeOffset at
    )
    {
        var earlier = before.MeetingDays;
        var daysInUse = WithDateInId(meetings, history).Select(it => it.Day);
        var cancelledDays = history.Dropped.Select(it => it.Day);
        return
        [
            .. WithDateInId(earlier, before.History)
                .Select(LeftBehindBy)
                .Concat(before.History?.Moved ?? [])
                .ExceptBy(daysInUse.Concat(cancelledDays), it => it.DayInId)
                .Where(moved => moved.Ends > at && !meetings.Any(it => Coincide(it, moved))),
        ];

        // A day that becomes the first gives up its id, but still takes place. Its entry is therefore cancelled at the
        // time of the former first day, which is off.
        MovedDay LeftBehindBy(ActivityDay day)
        {
            var isNowFirst = meetings is [var first, ..] && first.Day == day.Day;
            var vacated = isNowFirst ? earlier[0] : day;
            return new(day.Day, vacated.Starts, vacated.Ends);
        }
    }

    private static IEnumerable<ActivityDay> WithDateInId(ImmutableArray<ActivityDay> days, CourseHistory? history) =>
        history?.DroppedFirstDay is { } first ? days.Where(it => it.Day != first) : days.Skip(1);

    /// <summary>A cancelled entry beside one that takes place would keep people at home.</summary>
    private static bool Coincide(ActivityDay meeting, MovedDay moved) =>
        meeting.Day == Oslo.DayOf(moved.Starts) || (meeting.Starts < moved.Ends && moved.Starts < meeting.Ends);
}
