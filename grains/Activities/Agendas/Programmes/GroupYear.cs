using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Sums a weekly group's visits in a year, and says for when they are unknown. Pure.</summary>
/// <param name="signUps">The activities that gave seats to one of its dates.</param>
internal sealed class GroupYear(OfferingView offering, int year, IEnumerable<ActivityFigures> signUps)
{
    /// <summary>Cancelled dates are forgotten after 30 days, so an earlier date may never have taken place.</summary>
    public const int DaysWithKnownDates = 28;

    /// <summary>A date with both a figure of its own and a sign-up counts once.</summary>
    private readonly Dictionary<DateOnly, int> _visitsByDay = signUps
        .Where(it => it.Attended is not null)
        .Select(it => new OfferingCount(Oslo.DayOf(it.Activity.Dated), it.Attended!.Value))
        .Concat(offering.Counts.Where(it => it.Day.Year == year))
        .GroupBy(it => it.Day)
        .ToDictionary(it => it.Key, same => same.Max(it => it.People));

    /// <summary>The totals that staff have typed, by the first day of their month.</summary>
    public ImmutableDictionary<DateOnly, int> MonthlyTotals { get; init; } = ImmutableDictionary<DateOnly, int>.Empty;

    public bool HasVisits => _visitsByDay.Count > 0 || !MonthlyTotals.IsEmpty;

    /// <summary>True if it has no figures, because it stopped before this year and before the last four weeks.</summary>
    public bool IsOfEarlierYears(DateOnly today)
    {
        var changed = Oslo.DayOf(offering.Changed);
        var hasStopped = offering.State != OfferingState.Published;
        return hasStopped && !HasVisits && changed.Year < year && changed < today.AddDays(-DaysWithKnownDates);
    }

    /// <summary>Null if the group had no date in the year.</summary>
    /// <param name="recentDays">Its dates of the last four weeks that have begun, and were not cancelled.</param>
    /// <param name="entered">The day on which it was entered.</param>
    public GroupFigures? ToFigures(IEnumerable<DateOnly> recentDays, DateOnly entered, DateOnly today)
    {
        var knownFrom = _visitsByDay.Keys.Concat(MonthlyTotals.Keys).Append(entered).Min();
        var earlier = EarlierDates(today).Where(it => !IsTotalled(it)).ToArray();
        var recent = recentDays.Where(it => it.Year == year && !IsTotalled(it)).ToArray();
        var mayHaveMetBefore = earlier.Concat(recent).Any(it => it < knownFrom);
        var countedMonths = _visitsByDay.Keys.Select(it => it.Month);
        ImmutableArray<int> unknownMonths =
        [
            .. earlier.Where(it => it >= knownFrom).Select(it => it.Month).Except(countedMonths),
        ];
        ImmutableArray<DateOnly> unknownDays =
        [
            .. recent.Where(it => it >= knownFrom && !unknownMonths.Contains(it.Month)).Except(_visitsByDay.Keys),
        ];
        if (!HasVisits && !mayHaveMetBefore && unknownMonths.IsEmpty && unknownDays.IsEmpty)
        {
            return null;
        }

        var counted = _visitsByDay.Where(it => !IsTotalled(it.Key)).Select(it => it.Value).ToArray();
        return new(
            offering,
            counted.Length,
            HasVisits ? counted.Sum() + MonthlyTotals.Values.Sum() : null,
            unknownMonths,
            unknownDays
        )
        {
            UnknownBefore = mayHaveMetBefore ? knownFrom : null,
            TotalledMonths = [.. MonthlyTotals.Keys.Select(it => it.Month).Order()],
        };
    }

    private bool IsTotalled(DateOnly day) => MonthlyTotals.ContainsKey(new DateOnly(day.Year, day.Month, 1));

    /// <summary>The dates by its present times, up to the last four weeks, or until it was paused or ended.</summary>
    private IEnumerable<DateOnly> EarlierDates(DateOnly today)
    {
        var last =
            offering.State == OfferingState.Published
                ? today.AddDays(-DaysWithKnownDates - 1)
                : Oslo.DayOf(offering.Changed);
        DateOnly endOfYear = new(year, 12, 31);
        return offering
            .Facts.Times.ScheduledDaysBetween(new DateOnly(year, 1, 1), last < endOfYear ? last : endOfYear)
            .Select(it => it.Date);
    }
}
