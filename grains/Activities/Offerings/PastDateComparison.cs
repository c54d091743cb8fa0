using NetworkBackend.Formats.OsloTime;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Compares the dates that an offering had with those that its present times give for the past. Pure.</summary>
internal static class PastDateComparison
{
    /// <param name="history">Its state after each event, oldest first.</param>
    /// <param name="first">The first day to compare.</param>
    /// <param name="houseHours">The opening hours of the house in which it meets; null for none.</param>
    public static PastDateChanges Compare(
        IEnumerable<Offering> history,
        DateOnly first,
        CentreHours? houseHours,
        DateTimeOffset now
    )
    {
        Offering[] versions = [.. history.SkipWhile(it => it.State == OfferingState.Draft)];
        if (versions.Length == 0)
        {
            return PastDateChanges.None;
        }

        // Staff may count dates from before it was published, which shows that its first times applied then.
        var present = versions[^1].Facts!.Times;
        var countedEarlier = versions
            .Where(it => !it.Facts!.Times.Times.SequenceEqual(present.Times))
            .SelectMany(it => it.Counts.Take(1));
        var knownFrom = countedEarlier.Select(it => it.Day).Append(Oslo.DayOf(versions[0].Changed)).Min();
        var firstDay = new[] { first, knownFrom }.Max();
        List<DaySchedule> held = [];
        foreach (var (index, version) in versions.Index().Where(it => it.Item.State == OfferingState.Published))
        {
            var since = index == 0 ? DateTimeOffset.MinValue : version.Changed;
            var until = versions.ElementAtOrDefault(index + 1)?.Changed ?? now;

            // Staff can also cancel or add a single date afterwards.
            var times = version.Facts!.Times with { Exceptions = present.Exceptions };
            held.AddRange(DaysBegun(times, firstDay, since, until));
        }

        var scheduledDays = DaysBegun(present, firstDay, DateTimeOffset.MinValue, now).Select(it => it.Date).ToArray();
        var added = scheduledDays.Except(held.Select(it => it.Date));
        var removed = held.Where(it => !WasCancelledByClosing(it)).Select(it => it.Date).Except(scheduledDays);
        return new(Added: [.. added], Removed: [.. removed]);

        bool WasCancelledByClosing(DaySchedule day)
        {
            var ends = WeeklyDates.StartAndEndInstants(day.Date, day.Times[0]).Ends;
            var wasClosed = houseHours?.Week.IsClosedOn(day.Date) == true && !houseHours.WasClosedAfter(day.Date, ends);
            return wasClosed && !present.Exceptions.Any(it => it.DespiteClosing && it.Covers(day.Date));
        }
    }

    private static IEnumerable<DaySchedule> DaysBegun(
        WeeklyTimes times,
        DateOnly first,
        DateTimeOffset since,
        DateTimeOffset until
    ) =>
        from day in times.ScheduledDaysBetween(first, Oslo.DayOf(until))
        let starts = WeeklyDates.StartAndEndInstants(day.Date, day.Times[0]).Starts
        where starts > since && starts <= until
        select day;
}
