using System.Globalization;
using NetworkBackend.Offerings;

namespace NetworkBackend.VisitCounts;

/// <summary>What a number of visits covers: a day or a month in the house, or a month of one weekly group.</summary>
/// <param name="First">The day, or the first day of the month.</param>
/// <param name="IsMonth">True for a month's total, which replaces its days in all sums.</param>
/// <param name="Offering">The group; null for the house.</param>
[GenerateSerializer, Immutable, Alias("visit-tally")]
public sealed partial record VisitTally(DateOnly First, bool IsMonth = false, OfferingId? Offering = null)
{
    /// <summary>The largest number of visits that one tally can have.</summary>
    public const int MaxVisits = 100_000;

    /// <summary>Reads a day such as <c>2026-03-04</c> or a month such as <c>2026-03</c>; null for other text.</summary>
    public static VisitTally? Parse(string? period)
    {
        var culture = CultureInfo.InvariantCulture;
        if (DateOnly.TryParseExact(period, "yyyy-MM-dd", culture, DateTimeStyles.None, out var day))
        {
            return new(day);
        }

        var isMonth = DateOnly.TryParseExact($"{period}-01", "yyyy-MM-dd", culture, DateTimeStyles.None, out var first);
        return isMonth ? new(first, IsMonth: true) : null;
    }

    /// <summary>Writes the day or the month as <see cref="Parse"/> reads it.</summary>
    public string FormatPeriod() => First.ToString(IsMonth ? "yyyy-MM" : "yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>True for this year and the last.</summary>
    public bool IsRecentOn(DateOnly today) => First.Year >= today.Year - 1;

    /// <summary>True for a day that has begun, and for a month that is over.</summary>
    public bool CanBeCountedOn(DateOnly today) =>
        IsMonth ? First < new DateOnly(today.Year, today.Month, 1) : First <= today;
}

/// <summary>A number of visits, without names.</summary>
/// <param name="Tally">What it covers.</param>
/// <param name="Visits">The number, in which somebody who came on ten days counts ten times.</param>
[GenerateSerializer, Immutable, Alias("visit-count")]
public sealed partial record VisitCount(VisitTally Tally, int Visits);

/// <summary>The request to enter, correct or remove a number of visits.</summary>
/// <param name="Tally">What it covers.</param>
/// <param name="Visits">The number; null to make it unknown again.</param>
[GenerateSerializer, Immutable, Alias("visit-count-change")]
public sealed partial record VisitCountChange(VisitTally Tally, int? Visits)
{
    /// <summary>True to refuse it if the stored number is another than <see cref="Shown"/>.</summary>
    [Id(0)]
    public bool IsConditional { get; init; }

    /// <summary>The number that the sender saw; null if it was unknown.</summary>
    [Id(1)]
    public int? Shown { get; init; }
}

/// <summary>The visits to a house in one month.</summary>
/// <param name="First">Its first day.</param>
/// <param name="CountedDays">The number of days with a figure.</param>
/// <param name="Visits">The typed total, or else the sum of those days; null if unknown.</param>
/// <param name="IsTotal">True if a typed total replaces the days.</param>
[GenerateSerializer, Immutable, Alias("visit-month")]
public sealed partial record VisitMonth(DateOnly First, int CountedDays, int? Visits, bool IsTotal);

/// <summary>A centre's visits in one year.</summary>
/// <param name="Months">The visits to the house, for each month that has begun.</param>
/// <param name="Counts">All numbers as they were entered, earliest first.</param>
[GenerateSerializer, Immutable, Alias("visit-year")]
public sealed partial record VisitYear(int Year, ImmutableArray<VisitMonth> Months, ImmutableArray<VisitCount> Counts)
{
    /// <summary>The known visits to the house; null if none was counted.</summary>
    public int? Visits => Months.Any(it => it.Visits is not null) ? Months.Sum(it => it.Visits) : null;

    /// <summary>Returns an entered number; null if there is none.</summary>
    public int? Find(VisitTally tally) => Counts.FirstOrDefault(it => it.Tally == tally)?.Visits;
}
