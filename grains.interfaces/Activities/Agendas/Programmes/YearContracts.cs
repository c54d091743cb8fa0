using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.VisitCounts;

namespace NetworkBackend.Agendas;

/// <summary>Asks for an organisation's figures.</summary>
/// <param name="Year">The year in Norway, from 2000 to 9000.</param>
[GenerateSerializer, Immutable, Alias("year-query")]
public sealed partial record YearQuery(OrganisationId Organisation, int Year);

/// <summary>How many came in a year. No people are matched, so the activities' figures must not be summed.</summary>
/// <param name="Groups">The weekly groups, most visits first.</param>
/// <param name="Activities">
/// The activities that began in the year, earliest first. One that gives seats to a date of an own group counts there.
/// </param>
[GenerateSerializer, Immutable, Alias("year-figures")]
public sealed partial record YearFigures(
    ImmutableArray<GroupFigures> Groups,
    ImmutableArray<ActivityFigures> Activities
)
{
    /// <summary>The visits to the house, which are never added to the others; null for a member organisation.</summary>
    [Id(0)]
    public VisitYear? House { get; init; }

    /// <summary>The sum of the groups' known visits; null if none was counted.</summary>
    public int? Visits => Groups.Any(it => it.Visits is not null) ? Groups.Sum(it => it.Visits) : null;
}

/// <summary>The visits to a weekly group.</summary>
/// <param name="CountedDays">The number of dates with a figure.</param>
/// <param name="Visits">Their sum, in which somebody who came ten times counts ten times; null if none was counted.</param>
/// <param name="UnknownMonths">The earlier months without any figure, from 1. Cancelled dates are forgotten by then.</param>
/// <param name="UnknownDays">The dates of the last four weeks without a figure.</param>
[GenerateSerializer, Immutable, Alias("group-figures")]
public sealed partial record GroupFigures(
    OfferingView Offering,
    int CountedDays,
    int? Visits,
    ImmutableArray<int> UnknownMonths,
    ImmutableArray<DateOnly> UnknownDays
)
{
    /// <summary>
    /// The day on which it was entered or first counted, if its times also give earlier dates in the year. Nobody has
    /// said whether it met then, so they are among neither the months nor the days.
    /// </summary>
    [Id(0)]
    public DateOnly? UnknownBefore { get; init; }

    /// <summary>The months, from 1, whose typed total replaces their dates in both figures.</summary>
    [Id(1)]
    public ImmutableArray<int> TotalledMonths { get; init; } = [];
}

/// <summary>The participants of an activity.</summary>
/// <param name="Attended">The ticks or the head count, for all its organisers together; null if unknown.</param>
/// <param name="OtherOrganisers">The other organisers of a joint activity.</param>
[GenerateSerializer, Immutable, Alias("activity-figures")]
public sealed partial record ActivityFigures(
    ActivityView Activity,
    int? Attended,
    ImmutableArray<OrganisationId> OtherOrganisers
)
{
    /// <summary>For a course, the sum of those who came on each day; null for other activities, and if unknown.</summary>
    [Id(0)]
    public int? Visits { get; init; }
}
