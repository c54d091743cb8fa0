using NetworkBackend.Shared.Calendars;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Compares the dates that an offering had with those that its present times give for the past. Pure.</summary>
internal static class PastDateComparison
{
    /// <param name="history">Its state after each event, oldest first.</param>
    /// <param name="first">The first day to compare.</param>
    public static PastDateChanges Compare(IEnumerable<Offering> history, DateOnly first, DateTimeOffset now)
    {
        Offering[] versions = [.. history.SkipWhile(it => it.State == OfferingState.Draft)];
        if (versions.Length == 0)
        {
            return PastDateChanges.None;
        }

        var present = versions[^1].Facts!.Times;
        var ends = versions.Skip(1).Select(it => it.Changed).Append(now);
        DateOnly[] had =
        [
            .. from span in versions.Zip(ends, (version, until) => (Version: version, Until: until))
            where span.Version.State == OfferingState.Published
            let times = WithPresentExceptions(span.Version.Facts!.Times)
            from day in DaysBegun(times, LaterOf(first, span.Version.Changed), span.Until)
            select day,
        ];

        // Staff may count dates from before it was published.
        var given = DaysBegun(present, LaterOf(first, versions[0].Changed), now).ToArray();
        return new(Added: [.. given.Except(had)], Removed: [.. had.Except(given)]);

        // Staff can also cancel or add a single date afterwards.
        WeeklyTimes WithPresentExceptions(WeeklyTimes times) => times with { Exceptions = present.Exceptions };
    }

    private static DateOnly LaterOf(DateOnly day, DateTimeOffset time) => new[] { day, Oslo.DayOf(time) }.Max();

    private static IEnumerable<DateOnly> DaysBegun(WeeklyTimes times, DateOnly first, DateTimeOffset until) =>
        from day in times.ScheduledDaysBetween(first, Oslo.DayOf(until))
        where WeeklyDates.StartAndEndInstants(day.Date, day.Times[0]).Starts <= until
        select day.Date;
}
