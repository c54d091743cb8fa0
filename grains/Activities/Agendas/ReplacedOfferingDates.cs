using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>The dates of offerings whose place an activity takes, because it gives them seats. Immutable.</summary>
internal sealed class ReplacedOfferingDates(IEnumerable<PlacedActivity> activities)
{
    private readonly ILookup<(OfferingId, DateOnly), DateTimeOffset> _starts = activities
        .Where(it => it.ReplacesOfferingDates)
        .SelectMany(it => it.MeetingDays, (activity, day) => (Key: (activity.LinkedOffering!.Id, day.Day), day.Starts))
        .ToLookup(it => it.Key, it => it.Starts);

    /// <summary>
    /// The dates of an offering on a day that are left. Of several times, an activity takes the place of the nearest.
    /// </summary>
    public IEnumerable<Occurrence> WithoutReplacedDates(
        IEnumerable<Occurrence> occurrences,
        OfferingId offering,
        DateOnly day
    )
    {
        if (!_starts.Contains((offering, day)))
        {
            return occurrences;
        }

        Occurrence[] allOccurrences = [.. occurrences];
        var taken = _starts[(offering, day)]
            .Select(start => allOccurrences.MinBy(it => (it.Starts - start).Duration())?.Id)
            .ToHashSet();
        return allOccurrences.Where(it => !taken.Contains(it.Id));
    }
}
