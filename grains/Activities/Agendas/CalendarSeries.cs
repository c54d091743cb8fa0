using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>
/// Converts an offering's dates in the agenda to recurrence rules, with the dates that are excluded, changed or added.
/// Pure.
/// </summary>
internal static class CalendarSeries
{
    /// <summary>How far ahead differences are written. Calendars read the file again long before.</summary>
    private const int DaysAhead = 730;

    /// <summary>Earlier checks are ignored: date arithmetic would overflow near the default date.</summary>
    private const int FirstPlausibleYear = 2001;

    /// <param name="activities">The activities of its centre, some of which may give seats to its dates.</param>
    public static OfferingCalendar BuildCalendar(
        PlacedOffering offering,
        IEnumerable<PlacedActivity> activities,
        DateTimeOffset now
    )
    {
        var view = offering.View;
        var today = Oslo.DayOf(now);
        var isInDoubt = offering.IsInDoubt(today) || view.IsHouseDeclined || view.IsUnconfirmed;
        var state = isInDoubt ? OccurrenceState.RingFirst : OccurrenceState.On;
        if (view.State != OfferingState.Published)
        {
            return new(view, state, Series: [], Others: [], view.Changed);
        }

        PlacedActivity[] standIns =
        [
            .. activities.Where(it => it.ReplacesOfferingDates && it.LinkedOffering!.Id == view.Id),
        ];
        var period = PeriodToExport(view, today);
        var unwritten = Agenda
            .OccurrencesInPeriod([offering], standIns, new ReplacedOfferingDates(standIns), period, now)
            .Where(it => it.Day >= period.FirstDay)
            .DistinctBy(it => it.Starts)
            .ToDictionary(it => (it.Starts, it.Ends));
        var series = ImmutableArray.CreateBuilder<OfferingSeries>();
        for (var number = 0; number < view.Facts.Times.Times.Length; number++)
        {
            if (ExtractSeries(view.Facts.Times, number, period, state, unwritten) is { } taken)
            {
                series.Add(taken);
            }
        }

        return new(
            view,
            state,
            series.ToImmutable(),
            [.. unwritten.Values.OrderBy(it => it.Starts)],
            LastModified(offering, standIns, today)
        );
    }

    /// <summary>
    /// The days to write. For an offering without a first day they begin on the day of its last change, so that the
    /// start of a series moves only when its sequence number grows. They never begin after that day, because an
    /// activity can add a date before the offering's first day.
    /// </summary>
    private static Period PeriodToExport(OfferingView offering, DateOnly today)
    {
        var times = offering.Facts.Times;
        var changed = new[] { Oslo.DayOf(offering.Changed), today }.Min();
        var lastsIntoNextDay = times.Times.Any(it => it.TimeOfDay.EndsNextDay);
        var latest = lastsIntoNextDay && changed > DateOnly.MinValue ? changed.AddDays(-1) : changed;
        var first = times
            .Exceptions.Where(it => !it.Times.IsEmpty)
            .Select(it => it.Date)
            .Concat([latest, times.From ?? latest])
            .Min();
        return new(new[] { first, AgendaSelection.Earliest }.Max(), today.AddDays(DaysAhead));
    }

    /// <summary>
    /// The rule of one time; null if it has no date. The occurrences that it gives are removed from
    /// <paramref name="unwritten"/>.
    /// </summary>
    private static OfferingSeries? ExtractSeries(
        WeeklyTimes times,
        int number,
        Period period,
        OccurrenceState state,
        Dictionary<(DateTimeOffset, DateTimeOffset), Occurrence> unwritten
    )
    {
        var time = times.Times[number];
        DateOnly[] days = [.. period.Days.Where(it => times.AppliesOn(it) && time.FallsOn(it, times.From))];
        if (days.Length == 0)
        {
            return null;
        }

        var without = ImmutableArray.CreateBuilder<DateTimeOffset>();
        var differing = ImmutableArray.CreateBuilder<Occurrence>();
        var dates = Array.ConvertAll(days, it => WeeklyDates.StartAndEndInstants(it, time.TimeOfDay));
        foreach (var date in dates)
        {
            if (!unwritten.Remove(date, out var occurrence))
            {
                without.Add(date.Starts);
            }
            else if (occurrence.State != state || occurrence.Note is not null)
            {
                differing.Add(occurrence);
            }
        }

        var isEndless = times.Until is null && time.Until is null;
        DateTimeOffset? until = isEndless ? null : Oslo.StartOfNextDay(days[^1]).AddSeconds(-1);
        return new(number, time, dates[0].Starts, dates[0].Ends, until, without.ToImmutable(), differing.ToImmutable());
    }

    /// <summary>
    /// When the calendar last changed. An unchecked offering becomes doubtful at midnight. A check has only a date, so
    /// it counts from 00:00:01, which is later than a doubt that began on the same day.
    /// </summary>
    private static DateTimeOffset LastModified(
        PlacedOffering offering,
        IEnumerable<PlacedActivity> standIns,
        DateOnly today
    )
    {
        var view = offering.View;
        DateTimeOffset trustChanged = default;
        if (view.Facts.Checked is { Year: >= FirstPlausibleYear } day)
        {
            trustChanged = offering.IsInDoubt(today)
                ? Oslo.StartOfNextDay(day.AddDays(OfferingView.DaysUntilDoubt))
                : Oslo.StartOfNextDay(day.AddDays(-1)).AddSeconds(1);
        }

        return standIns
            .Select(it => it.View.Changed)
            .Concat([view.Changed, trustChanged, offering.VenueCentre?.LastChanged ?? default])
            .Max();
    }
}
