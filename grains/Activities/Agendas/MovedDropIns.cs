using System.Globalization;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Agendas;

/// <summary>Nobody signs up for a drop-in, so only the list can tell people that it has moved. Pure.</summary>
internal static class MovedDropIns
{
    /// <summary>The days from which a drop-in was moved, as cancelled; empty for other activities.</summary>
    public static IEnumerable<Occurrence> VacatedDays(PlacedActivity activity, DateTimeOffset now)
    {
        if (activity.View.History is not { FormerStarts: { } formerStarts } history)
        {
            return [];
        }

        var first = ActivityOccurrences.Of(activity, now).First();
        return from starts in formerStarts
            let day = Oslo.DayOf(starts)
            where !history.Dropped.Any(it => it.Day == day)
            select first.AsCancelled(OccurrenceCause.CalledOff, reason: null) with
            {
                Id = string.Create(CultureInfo.InvariantCulture, $"{first.Id}-moved-{day:yyyyMMdd}"),
                Day = day,
                Starts = starts,
                Ends = starts + (first.Ends - first.Starts),
            };
    }
}
