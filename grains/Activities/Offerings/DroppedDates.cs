using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>
/// Feeds show an offering's next date, and readers keep it. If it leaves the schedule, they must be notified of that.
/// Pure.
/// </summary>
internal static class DroppedDates
{
    private const int DaysAhead = 366;

    public static ImmutableArray<DroppedDate> RecalculateAfterChange(Offering before, Offering after, DateTimeOffset at)
    {
        // Feeds would show these dates as cancelled, with the title.
        if (after.StateBeforePrivate is not null)
        {
            return [];
        }

        var yesterday = Oslo.DayOf(at).AddDays(-1);
        var next = Enumerable
            .Range(0, DaysAhead)
            .SelectMany(it => ScheduledDatesOn(before, yesterday.AddDays(it)))
            .Where(it => it.Ends > at)
            .Take(1);
        return
        [
            .. before
                .Dropped.Concat(next)
                .Where(it => it.Ends > at && ScheduledDatesOn(after, it.Day).Count() <= it.Number),
        ];
    }

    /// <summary>A date that staff have cancelled is still in the schedule, and says so itself.</summary>
    private static IEnumerable<DroppedDate> ScheduledDatesOn(Offering offering, DateOnly day)
    {
        if (offering is not { State: OfferingState.Published, IsPublic: true, Facts.Times: var week })
        {
            return [];
        }

        return week.ListedTimesOn(week.ScheduleOn(day))
            .Select(it => WeeklyDates.StartAndEndInstants(day, it.Time))
            .Select((it, number) => new DroppedDate(day, it.Starts, it.Ends, number));
    }
}
