using System.Collections.Concurrent;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Agendas;

/// <summary>The dates that people can still go to: with exact times, not cancelled and not over. Thread-safe.</summary>
internal sealed class ComingDates(AgendaSources sources)
{
    /// <summary>A search orders hundreds of offerings by their next date, which changes about once a week.</summary>
    private readonly ConcurrentDictionary<PlacedOffering, KnownDate> _nextDates = [];

    /// <summary>Its dates in a period, with the activities that give them seats in their place.</summary>
    public IEnumerable<Occurrence> InPeriod(PlacedOffering offering, Period period, DateTimeOffset now) =>
        InPeriod([offering], sources.ActivitiesReplacingDatesOf(offering.View), period, now);

    public IEnumerable<Occurrence> InPeriod(PlacedActivity activity, Period period, DateTimeOffset now) =>
        InPeriod(offerings: [], [activity], period, now);

    /// <summary>Null if it has no date within a year.</summary>
    public Occurrence? FindNext(PlacedOffering offering, DateTimeOffset now)
    {
        if (_nextDates.TryGetValue(offering, out var known) && known.From <= now && now < known.Until)
        {
            return known.Date;
        }

        var year = YearFrom(now);
        var date = InPeriod(offering, year, now).FirstOrDefault();

        // An activity's sign-up can open or close at any time. An offering's date changes only at midnight.
        if (date?.Activity is null)
        {
            var midnight = Oslo.StartOfNextDay(year.FirstDay);
            _nextDates[offering] = new(date, now, Until: date?.Ends < midnight ? date.Ends : midnight);
        }

        return date;
    }

    /// <summary>Null if it has no date within a year.</summary>
    public Occurrence? FindNext(PlacedActivity activity, DateTimeOffset now) =>
        InPeriod(activity, YearFrom(now), now).FirstOrDefault();

    private static Period YearFrom(DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        return new(today, today.AddYears(1));
    }

    private IEnumerable<Occurrence> InPeriod(
        ImmutableArray<PlacedOffering> offerings,
        IEnumerable<PlacedActivity> activities,
        Period period,
        DateTimeOffset now
    ) =>
        Agenda
            .OccurrencesInPeriod(offerings, activities, sources.DatesReplacedByActivities, period, now)
            .Where(it => it.Ends > now && !it.IsCancelled && it.Precision != TimePrecision.Rough);

    private sealed record KnownDate(Occurrence? Date, DateTimeOffset From, DateTimeOffset Until);
}
