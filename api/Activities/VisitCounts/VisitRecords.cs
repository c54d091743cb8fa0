using System.ComponentModel.DataAnnotations;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Offerings;
using NetworkBackend.VisitCounts;

namespace NetworkBackend.Api.VisitCounts;

/// <summary>The year that is asked for.</summary>
internal sealed record VisitYearFilter(int? Year, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<VisitYearFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var year = query.ReadInteger("year");
        return new(new VisitYearFilter(year, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter("year", "The year. Default: the current one.", typeof(int));
}

/// <summary>A day or a month in the house, or a month of a weekly offering.</summary>
internal record VisitPeriodRecord
{
    /// <summary>A day such as 2026-03-04, or a month such as 2026-03.</summary>
    [RegularExpression(
        @"^\d{4}-\d{2}(-\d{2})?$",
        ErrorMessage = "must be a day or a month, e.g. 2026-03-04 or 2026-03"
    )]
    [StringLength(10, MinimumLength = 7)]
    public required string Period { get; init; }

    /// <summary>The offering whose monthly total it is. Omit it for the house.</summary>
    public OfferingId? Offering { get; init; }

    /// <summary>Null if the calendar has no such day or month.</summary>
    public VisitCountChange? ToChange(int? visits) =>
        VisitTally.Parse(Period) is { } tally ? new(tally with { Offering = Offering }, visits) : null;
}

/// <summary>A number of visits.</summary>
internal sealed record VisitCountRecord : VisitPeriodRecord
{
    /// <summary>The number. Somebody who came on ten days counts ten times.</summary>
    [Range(0, VisitTally.MaxVisits)]
    public required int Visits { get; init; }

    public static VisitCountRecord Of(VisitCount count) =>
        new()
        {
            Period = count.Tally.FormatPeriod(),
            Offering = count.Tally.Offering,
            Visits = count.Visits,
        };
}

/// <summary>Changes to numbers of visits. All other numbers stay as they are.</summary>
internal sealed record VisitCountsRequest
{
    /// <summary>The numbers to enter or correct.</summary>
    [MaxLength(2000)]
    public ImmutableArray<VisitCountRecord> Counts { get; init; } = [];

    /// <summary>The numbers that become unknown again.</summary>
    [MaxLength(2000)]
    public ImmutableArray<VisitPeriodRecord> Remove { get; init; } = [];

    /// <summary>The changes with their JSON paths.</summary>
    public (string Path, VisitCountChange? Change)[] ToChanges() =>
        [
            .. Counts.Select((it, index) => ($"$.counts[{index}].period", it.ToChange(it.Visits))),
            .. Remove.Select((it, index) => ($"$.remove[{index}].period", it.ToChange(visits: null))),
        ];
}

/// <summary>The visits to the house in one month.</summary>
/// <param name="Month">The month, from 1.</param>
/// <param name="Visits">Its total, or else the sum of its days; null if unknown.</param>
/// <param name="CountedDays">The number of days with a number.</param>
/// <param name="IsTotal">True if a total replaces the days.</param>
internal sealed record VisitMonthResponse(int Month, int? Visits, int CountedDays, bool IsTotal);

/// <summary>A centre's visits in one year.</summary>
/// <param name="Year">The calendar year, such as 2025.</param>
/// <param name="Visits">The known visits to the house; null if none was counted.</param>
/// <param name="Months">The visits to the house, for each month that has begun.</param>
/// <param name="Counts">All numbers as they were entered, earliest first.</param>
internal sealed record VisitYearResponse(
    int Year,
    int? Visits,
    ImmutableArray<VisitMonthResponse> Months,
    ImmutableArray<VisitCountRecord> Counts
)
{
    public static VisitYearResponse Of(VisitYear year) =>
        new(
            year.Year,
            year.Visits,
            [
                .. year.Months.Select(it => new VisitMonthResponse(
                    it.First.Month,
                    it.Visits,
                    it.CountedDays,
                    it.IsTotal
                )),
            ],
            [.. year.Counts.Select(VisitCountRecord.Of)]
        );
}
