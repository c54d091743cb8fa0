using System.Collections.Immutable;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>
/// Writes an offering's part of the agenda as calendars have it: as rules, and all that the agenda says differently. It decides no date. Pure.
/// </summary>
internal static class CalendarSeries
{
    /// <summary>How far ahead differences are written. Calendars read the file again long before.</summary>
    private const int DaysAhead = 730;

    /// <param name="activities">The activities of its centre, some of which may give seats to its dates.</param>
    public static OfferingCalendar Of(
        PlacedOffering offering,
        IEnumerable<PlacedActivity> activities,
        DateTimeOffset now
    )
    {
        var view = offering.View;
        var today = Oslo.DayOf(now);
        var state = offering.IsInDoubt(today) || view.IsHouseDeclined ? OccurrenceState.RingFirst : OccurrenceState.On;
        if (view.State != OfferingState.Published)
        {
            return new(view, state, Series: [], Others: [], view.Changed);
        }

        PlacedActivity[] standIns = [.. activities.Where(it => it.IsStandIn && it.Offering!.Id == view.Id)];
        var period = PeriodOf(view, today);
        var unwritten = Agenda
            .Of([offering], standIns, new(standIns), period, now)
            .Where(it => it.Day >= period.First)
            .DistinctBy(it => it.Starts)
            .ToDictionary(it => (it.Starts, it.Ends));
        ImmutableArray<OfferingSeries> series =
        [
            .. view
                .Facts.Times.Times.Select((_, number) => Series(view.Facts.Times, number, period, state, unwritten))
                .OfType<OfferingSeries>(),
        ];
        return new(
            view,
            state,
            series,
            [.. unwritten.Values.OrderBy(it => it.Starts)],
            Modified(offering, standIns, today)
        );
    }

    /// <summary>
    /// Without a first day, it begins in the week of its last change, so that its first date moves only when its sequence number grows.
    /// It never begins later, because an activity can add a date before the offering's first day.
    /// </summary>
    private static Period PeriodOf(OfferingView offering, DateOnly today)
    {
        var times = offering.Facts.Times;
        var changed = new[] { Oslo.DayOf(offering.Changed), today }.Min();
        var week = changed.AddDays(-(int)changed.DayOfWeek);
        var first = times
            .Exceptions.Where(it => !it.Times.IsEmpty)
            .Select(it => it.Date)
            .Concat([week, times.From ?? week])
            .Min();
        return new(new[] { first, AgendaSelection.Earliest }.Max(), today.AddDays(DaysAhead));
    }

    /// <summary>The rule of one time; null if it has no date. The occurrences that it gives are removed from <paramref name="unwritten"/>.</summary>
    private static OfferingSeries? Series(
        WeeklyTimes times,
        int number,
        Period period,
        OccurrenceState state,
        Dictionary<(DateTimeOffset, DateTimeOffset), Occurrence> unwritten
    )
    {
        var time = times.Times[number];
        DateOnly[] days = [.. period.Days.Where(it => times.Applies(it) && time.Falls(it, times.From))];
        if (days.Length == 0)
        {
            return null;
        }

        var without = ImmutableArray.CreateBuilder<DateTimeOffset>();
        var differing = ImmutableArray.CreateBuilder<Occurrence>();
        var dates = Array.ConvertAll(days, it => WeeklyDates.InstantsOf(it, time.TimeOfDay));
        foreach (var date in dates)
        {
            if (!unwritten.Remove(date, out var occurrence))
            {
                without.Add(date.Starts);
            }
            else if (occurrence.State != state)
            {
                differing.Add(occurrence);
            }
        }

        DateTimeOffset? until = times.Until is null ? null : Oslo.EndOf(days[^1]).AddSeconds(-1);
        return new(number, time, dates[0].Starts, dates[0].Ends, until, without.ToImmutable(), differing.ToImmutable());
    }

    /// <summary>The doubt begins at a midnight, and a check ends it. So a check counts from a second after the midnight of its day.</summary>
    private static DateTimeOffset Modified(
        PlacedOffering offering,
        IEnumerable<PlacedActivity> standIns,
        DateOnly today
    )
    {
        var view = offering.View;
        DateTimeOffset trustChanged = default;
        if (view.Facts.Checked is { Year: > 2000 } day)
        {
            trustChanged = offering.IsInDoubt(today)
                ? Oslo.EndOf(day.AddDays(OfferingView.DaysUntilDoubt))
                : Oslo.EndOf(day.AddDays(-1)).AddSeconds(1);
        }

        return standIns
            .Select(it => it.View.Changed)
            .Concat([view.Changed, trustChanged, offering.House?.Changed ?? default])
            .Max();
    }
}
