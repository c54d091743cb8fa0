using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>The dates of offerings whose place an activity takes, because it gives them seats. Immutable.</summary>
internal sealed class ReplacedOfferingDates(IEnumerable<PlacedActivity> activities)
{
    private readonly ILookup<(OfferingId, DateOnly), DateTimeOffset> starts = activities
        .Where(it => it.ReplacesOfferingDates)
        .SelectMany(it => it.MeetingDays, (activity, day) => (Key: (activity.LinkedOffering!.Id, day.Day), day.Starts))
        .ToLookup(it => it.Key, it => it.Starts);

    /// <summary>
    /// The dates of an offering on a day that are left. Of several times, an activity takes the place of the nearest.
    /// </summary>
    public IEnumerable<Occurrence> WithoutReplacedDates(
        IEnumerable<Occurrence> dates,
        OfferingId offering,
        DateOnly day
    )
    {
        if (!starts.Contains((offering, day)))
        {
            return dates;
        }

        Occurrence[] all = [.. dates];
        var taken = starts[(offering, day)]
            .Select(start => all.MinBy(it => (it.Starts - start).Duration())?.Id)
            .ToHashSet();
        return all.Where(it => !taken.Contains(it.Id));
    }
}
