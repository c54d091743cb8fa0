using System.Globalization;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Finds the offerings in a list that the centre has already, or that the list has twice. Pure.</summary>
internal static class DuplicateOfferings
{
    private const int DaysOfWeek = 7;

    /// <summary>
    /// The same name and time in another town, in the other weeks or in another term is another offering.
    /// </summary>
    public static ImmutableArray<OfferingMatch> Find(
        ImmutableArray<OfferingFacts> list,
        IEnumerable<OfferingFacts> storedFacts,
        DateOnly today
    )
    {
        ComparableOffering[] rows = [.. list.Select(it => new ComparableOffering(it))];
        ComparableOffering[] current =
        [
            .. storedFacts.Where(it => !(it.Times.Until < today)).Select(it => new ComparableOffering(it)),
        ];

        // In one list, another address is another offering. But staff may have corrected that of a stored one,
        // so one whose address is in no row stands for any address.
        ComparableOffering[] moved = [.. current.Where(it => !rows.Any(it.IsSameAs))];
        return [.. rows.Select(Match)];

        OfferingMatch Match(ComparableOffering row, int index)
        {
            if (current.Concat(rows.Take(index)).Any(row.IsSameAs) || moved.Any(row.IsSameExceptAddress))
            {
                return OfferingMatch.Duplicate;
            }

            return current.Any(row.SharesNameWith) ? OfferingMatch.Namesake : OfferingMatch.New;
        }
    }

    private static string NormaliseTitle(string title) =>
        string.Join(' ', title.ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>
    /// Days and times in one form, because the same week can be written in several. Day number 0 is a Monday.
    /// </summary>
    private static string ScheduleKey(WeeklyTimes times) =>
        string.Join(
            ';',
            (
                from time in times.Times
                from day in time.Days
                let week = (times.From?.DayNumber ?? 0) / DaysOfWeek % Math.Max(1, time.Every)
                select string.Create(
                    CultureInfo.InvariantCulture,
                    $"{(int)day} {time.Starts:HHmm}-{time.Ends:HHmm} {week}/{time.Every} {time.OfMonth}"
                )
            )
                .Distinct()
                .Order(StringComparer.Ordinal)
        );

    /// <summary>An offering in the form that is compared.</summary>
    private sealed class ComparableOffering(OfferingFacts facts)
    {
        private readonly HashSet<string> _names = [.. facts.Texts.Select(it => NormaliseTitle(it.Title))];
        private readonly string _schedule = ScheduleKey(facts.Times);
        private readonly WeeklyTimes _times = facts.Times;
        private readonly OfferingPlace _place = facts.Place;

        public bool SharesNameWith(ComparableOffering other) => _names.Overlaps(other._names);

        public bool IsSameAs(ComparableOffering other) =>
            _place.Address == other._place.Address && IsSameExceptAddress(other);

        public bool IsSameExceptAddress(ComparableOffering other) =>
            _schedule == other._schedule
            && SharesNameWith(other)
            && string.Equals(_place.Town, other._place.Town, StringComparison.OrdinalIgnoreCase)
            && !(_times.Until < other._times.From)
            && !(other._times.Until < _times.From);
    }
}
