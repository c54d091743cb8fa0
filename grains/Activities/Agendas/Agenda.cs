using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Agendas;

/// <summary>The one answer to "what is on?". Pure.</summary>
internal static class Agenda
{
    public static IComparer<AgendaCursor> ByStartThenId { get; } =
        Comparer<AgendaCursor>.Create(
            (one, other) =>
                one.Starts == other.Starts
                    ? string.CompareOrdinal(one.Id, other.Id)
                    : one.Starts.CompareTo(other.Starts)
        );

    /// <summary>
    /// The occurrences that touch a period, by start and id. They are computed day by day, as far as the caller reads.
    /// </summary>
    /// <param name="offerings">The offerings whose dates are wanted.</param>
    /// <param name="activities">The activities that are wanted.</param>
    /// <param name="replacedDates">The dates of offerings whose place any activity takes, wanted or not.</param>
    /// <param name="period">The days.</param>
    public static IEnumerable<Occurrence> OccurrencesInPeriod(
        ImmutableArray<PlacedOffering> offerings,
        IEnumerable<PlacedActivity> activities,
        ReplacedOfferingDates replacedDates,
        Period period,
        DateTimeOffset now
    )
    {
        var begins = period.Begins;
        var ends = period.Ends;
        var days = activities
            .Where(it => it.Starts < ends && it.Ends >= begins)
            .SelectMany(it => ActivityOccurrences.Of(it, now))
            .OrderBy(it => it.Cursor, ByStartThenId);
        return MergeInOrder(DatesOfOfferings(offerings, replacedDates, period, Oslo.DayOf(now)), days)
            .TakeWhile(it => it.Starts < ends)
            .Where(it => it.Ends > begins || it.Starts >= begins);
    }

    /// <summary>
    /// Begins a day early, because a date can last past midnight. Skips years in which nothing can be on.
    /// </summary>
    private static IEnumerable<Occurrence> DatesOfOfferings(
        ImmutableArray<PlacedOffering> offerings,
        ReplacedOfferingDates replacedDates,
        Period period,
        DateOnly today
    )
    {
        var begins = period.Begins;
        for (var day = period.FirstDay.AddDays(-1); day <= period.LastDay; )
        {
            List<Occurrence> occurrences = [];
            foreach (var offering in offerings)
            {
                if (offering.MayBeOn(day))
                {
                    occurrences.AddRange(
                        replacedDates.WithoutReplacedDates(
                            offering.OccurrencesStartingOn(day, today),
                            offering.View.Id,
                            day
                        )
                    );
                }
            }

            foreach (
                var occurrence in occurrences
                    .Where(it => it.Ends >= begins || it.Starts >= begins)
                    .OrderBy(it => it.Cursor, ByStartThenId)
            )
            {
                yield return occurrence;
            }

            var next = day.AddDays(1);
            var goesOn = occurrences.Count > 0 || offerings.Any(it => it.FirstPossibleDayFrom(next) == next);
            day = goesOn ? next : offerings.Min(it => it.FirstPossibleDayFrom(next)) ?? DateOnly.MaxValue;
        }
    }

    /// <summary>Merges two sequences that are each in order, as far as the caller reads.</summary>
    public static IEnumerable<Occurrence> MergeInOrder(IEnumerable<Occurrence> first, IEnumerable<Occurrence> second)
    {
        using var others = second.GetEnumerator();
        var hasOther = others.MoveNext();
        foreach (var occurrence in first)
        {
            for (
                ;
                hasOther && ByStartThenId.Compare(others.Current.Cursor, occurrence.Cursor) < 0;
                hasOther = others.MoveNext()
            )
            {
                yield return others.Current;
            }

            yield return occurrence;
        }

        for (; hasOther; hasOther = others.MoveNext())
        {
            yield return others.Current;
        }
    }
}
