using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Finds what a reopening cannot bring back, because another closing also covers its day. Pure.</summary>
/// <param name="week">The opening hours after the reopening.</param>
internal sealed class RemainingClosings(WeeklyTimes week, DateOnly today)
{
    public ScopedProgramme MarkEntries(ScopedProgramme programme) =>
        programme with
        {
            Entries = [.. programme.Entries.Select(Mark)],
        };

    private ProgrammeEntry Mark(ProgrammeEntry entry)
    {
        var staysClosed = DaysOf(entry.Occurrence).Any(day => day >= today && week.IsClosedOn(day));
        return staysClosed ? entry with { StaysClosed = true, Day = entry.Day with { CanRestore = false } } : entry;
    }

    /// <summary>A course that is cancelled as a whole returns only with all its days.</summary>
    private static IEnumerable<DateOnly> DaysOf(Occurrence occurrence)
    {
        if (occurrence.Activity is { State: ActivityState.Cancelled, CourseDays: [_, ..] courseDays })
        {
            return courseDays.Select(it => it.Day);
        }

        var lastsDays = occurrence.Activity is not null && occurrence.Ends - occurrence.Starts >= TimeSpan.FromDays(1);
        return lastsDays ? new Period(occurrence.Day, Oslo.DayOf(occurrence.Ends.AddTicks(-1))).Days : [occurrence.Day];
    }
}
