using NetworkBackend.Offerings;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Agendas;

/// <summary>Nobody signs up for a drop-in, so only the list can tell people that it has moved. Pure.</summary>
internal static class MovedDropIns
{
    /// <summary>The day from which a drop-in was moved, as cancelled; empty for other activities.</summary>
    public static IEnumerable<Occurrence> VacatedDays(PlacedActivity activity, DateTimeOffset now)
    {
        if (activity.View is not { MovedFrom: { } starts, Profile.Access: OfferingAccess.WalkIn })
        {
            return [];
        }

        var day = Oslo.DayOf(starts);
        var first = ActivityOccurrences.Of(activity, now).First();
        var vacated = first.AsCancelled(OccurrenceCause.CalledOff, reason: null) with
        {
            Id = $"{first.Id}-moved",
            Day = day,
            Starts = starts,
            Ends = starts + (first.Ends - first.Starts),
        };
        var isListedThen =
            activity.MeetingDays.Any(it => it.Day == day)
            || activity.View.History?.Dropped.Any(it => it.Day == day) == true;
        return isListedThen ? [] : [vacated];
    }
}
