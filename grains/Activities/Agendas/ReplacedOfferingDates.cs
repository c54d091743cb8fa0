using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>The dates of offerings whose place an activity takes, because it gives them seats. Immutable.</summary>
internal sealed class ReplacedOfferingDates(IEnumerable<PlacedActivity> activities)
{
    private readonly ILookup<(OfferingId, DateOnly), (DateTimeOffset Starts, bool IsCancelledWithOffering)> _days = (
        from activity in activities
        where activity.ReplacesOfferingDates
        from day in activity.MeetingDays
        select (Key: (activity.LinkedOffering!.Id, day.Day), Day: (day.Starts, activity.IsCancelledWithOffering))
    ).ToLookup(it => it.Key, it => it.Day);

    /// <summary>
    /// The dates of an offering on a day that are left. Of several times, an activity takes the place of the nearest.
    /// One that was cancelled with its own date hides no other that takes place.
    /// </summary>
    public IEnumerable<Occurrence> WithoutReplacedDates(
        IEnumerable<Occurrence> occurrences,
        OfferingId offering,
        DateOnly day
    )
    {
        if (!_days.Contains((offering, day)))
        {
            return occurrences;
        }

        Occurrence[] allOccurrences = [.. occurrences];
        var taken =
            from activityDay in _days[(offering, day)]
            let nearest = allOccurrences.MinBy(it => (it.Starts - activityDay.Starts).Duration())
            where nearest is not null && (nearest.IsCancelled || !activityDay.IsCancelledWithOffering)
            select nearest.Id;
        return allOccurrences.ExceptBy(taken, it => it.Id);
    }
}
