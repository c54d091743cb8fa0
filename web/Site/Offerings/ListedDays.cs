using NetworkBackend.Agendas;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Offerings;

/// <summary>Where occurrences stand in a list by day.</summary>
internal static class ListedDays
{
    /// <summary>An offering that is on this often in a week counts as daily.</summary>
    private const int DailyFrom = 3;

    /// <summary>
    /// Its day or, if it has no exact time, its period. What began earlier stands under the first day.
    /// </summary>
    public static (DateOnly? Day, string Period) HeadingDayOrPeriod(this Occurrence occurrence, DateOnly firstDay) =>
        occurrence.Precision == TimePrecision.Exact
            ? (occurrence.DayClampedToFirst(firstDay), "")
            : (null, occurrence.Activity!.Period ?? "");

    public static DateOnly DayClampedToFirst(this Occurrence occurrence, DateOnly firstDay) =>
        occurrence.Day < firstDay ? firstDay : occurrence.Day;

    /// <summary>
    /// The later dates of each daily offering, by the id of its first. A date that is cancelled, in doubt, has a note, or is at
    /// another time or place is not among them, and so keeps its own row.
    /// </summary>
    /// <param name="week">At most seven days, so that a weekday names one date.</param>
    /// <param name="firstDay">The first of these days.</param>
    public static ILookup<string, Occurrence> DailyRepeatsByFirstId(IEnumerable<Occurrence> week, DateOnly firstDay)
    {
        var alike = week.Where(it => it is { Activity: null, State: OccurrenceState.On, Reason: null, Note: null })
            .Where(it => it.Day >= firstDay)
            .GroupBy(it =>
                (
                    it.Offering!.Id,
                    LocalTimeOfDay(it.Starts),
                    LocalTimeOfDay(it.Ends),
                    it.Place.Venue,
                    it.Place.Address,
                    it.Way
                )
            );
        return alike
            .Where(dates => dates.Count() >= DailyFrom)
            .SelectMany(dates => dates.Skip(1), (dates, later) => (FirstId: dates.First().Id, Later: later))
            .ToLookup(it => it.FirstId, it => it.Later);
    }

    private static TimeSpan LocalTimeOfDay(DateTimeOffset instant) => NorwegianDates.ToLocal(instant).TimeOfDay;
}
