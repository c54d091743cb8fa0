using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>
/// Says whether a centre has an offering already. The same name and time in another town, in the other weeks or in
/// another term is another offering. Pure.
/// </summary>
internal static class DuplicateOfferings
{
    private const int DaysOfWeek = 7;

    /// <summary>The address does not count, because staff may have corrected it.</summary>
    public static bool Contain(IEnumerable<OfferingView> stored, OfferingFacts facts, DateOnly today) =>
        stored.Any(it =>
            facts.Texts.Any(text => HasTitleAndTimes(it.Facts, text.Title, facts.Times, today))
            && string.Equals(it.Facts.Place.Town, facts.Place.Town, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>For a list's new group, which staff have seen beside its namesakes. So its whole place counts.</summary>
    public static bool Contain(IEnumerable<OfferingView> stored, WantedOffering wanted, DateOnly today)
    {
        if (wanted is not { Title: { } title, Place: { } place })
        {
            return false;
        }

        WeeklyTimes times = new(wanted.Times ?? [], Exceptions: [], wanted.Period?.From, wanted.Period?.Until);
        return stored
            .Select(it => it.Facts)
            .Where(it => (it.Place.Town, it.Place.Venue, it.Place.Address) == (place.Town, place.Venue, place.Address))
            .Any(it => HasTitleAndTimes(it, title, times, today));
    }

    private static bool HasTitleAndTimes(OfferingFacts stored, string title, WeeklyTimes times, DateOnly today)
    {
        var own = stored.Times with { Times = stored.Times.NotEndedOn(today) };
        var isOtherTerm = own.Until < today || own.Until < times.From || times.Until < own.From;
        return !isOtherTerm
            && stored.Texts.Any(it => NormaliseTitle(it.Title) == NormaliseTitle(title))
            && ScheduleKey(own) == ScheduleKey(times);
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
                let week = ((time.From ?? times.From)?.DayNumber ?? 0) / DaysOfWeek % Math.Max(1, time.Every)
                select string.Create(
                    CultureInfo.InvariantCulture,
                    $"{(int)day} {time.Starts:HHmm}-{time.Ends:HHmm} {week}/{time.Every} {time.OfMonth}"
                )
            )
                .Distinct()
                .Order(StringComparer.Ordinal)
        );
}
