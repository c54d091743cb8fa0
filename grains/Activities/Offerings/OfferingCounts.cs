namespace NetworkBackend.Offerings;

/// <summary>Decides who sees how many people came. Pure.</summary>
internal static class OfferingCounts
{
    /// <summary>A smaller number may reveal who came.</summary>
    private const int MinShownCount = 5;

    /// <summary>
    /// The sums of years that are over. That of the current year would reveal, from one week to the next, how many
    /// came.
    /// </summary>
    public static ImmutableArray<OfferingYear> PastYearTotals(ImmutableArray<OfferingCount> counts, DateOnly today) =>
        [
            .. from count in counts
            where count.Day.Year < today.Year
            group count by count.Day.Year into year
            where year.Sum(it => it.People) >= MinShownCount
            select new OfferingYear(year.Key, year.Sum(it => it.People), year.Count()),
        ];

    /// <summary>The number of each day, for the centre itself.</summary>
    public static ImmutableArray<OfferingCount> VisibleTo(
        Caller by,
        OrganisationId owner,
        ImmutableArray<OfferingCount> counts
    ) => by.MayReadFor(owner) ? counts : [];
}
