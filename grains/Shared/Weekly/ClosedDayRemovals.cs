using System.Globalization;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Weekly;

/// <summary>
/// Days that staff have closed or cancelled. A step is a run of such days, whichever exceptions say so.
/// </summary>
internal static class ClosedDayRemovals
{
    public const string Kind = "days-closed";

    /// <summary>An exception cannot be longer.</summary>
    private const int MaxConsecutiveDays = 366;

    public static IEnumerable<Removal> RemovalsBetween(WeeklyTimes before, WeeklyTimes after, DateOnly today) =>
        before.Exceptions.SequenceEqual(after.Exceptions)
            ? []
            : Removal.RemovalsAndReversalsBetween(RemovalsInForce(before, today), RemovalsInForce(after, today));

    /// <summary>Closes the coming days of a step. Those that are closed already keep their reason.</summary>
    public static WeeklyTimes WithDaysClosedAgain(WeeklyTimes week, Removal removal, DateOnly today)
    {
        var ends = removal
            .SubjectParts.Select(it => DateOnly.ParseExact(it, "O", CultureInfo.InvariantCulture))
            .ToArray();
        var open = DaysBetween(ends[0], ends[1]).Where(it => it >= today && !week.IsClosedOn(it));
        foreach (var run in ConsecutiveRuns(open))
        {
            WeeklyException closing = new(run[0], Until: run.Length == 1 ? null : run[^1], Times: []);
            week = week.Add(closing, Overlap.Replace, today).Value ?? week;
        }

        return week;
    }

    private static Removal[] RemovalsInForce(WeeklyTimes week, DateOnly today)
    {
        var days = week.Exceptions.Where(it => it.IsClosing).SelectMany(it => DaysBetween(it.Date, it.Last));
        var runs = ConsecutiveRuns(days.Distinct().Where(week.IsClosedOn).Order());
        return [.. runs.Where(run => run[^1] >= today).Select(run => new Removal(Kind, $"{run[0]:O},{run[^1]:O}"))];
    }

    private static DateOnly[][] ConsecutiveRuns(IEnumerable<DateOnly> days) =>
        [
            .. days.Index()
                .GroupBy(it => it.Item.DayNumber - it.Index, it => it.Item)
                .SelectMany(run => run.Chunk(MaxConsecutiveDays)),
        ];

    private static IEnumerable<DateOnly> DaysBetween(DateOnly first, DateOnly last) =>
        Enumerable.Range(first.DayNumber, last.DayNumber - first.DayNumber + 1).Select(DateOnly.FromDayNumber);
}
