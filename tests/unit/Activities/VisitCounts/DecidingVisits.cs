using NetworkBackend.VisitCounts;

namespace NetworkBackend.Tests.VisitCounts;

public class DecidingVisits
{
    private static readonly DateOnly today = new(2027, 3, 10);
    private static readonly VisitContext context = new(Caller.System, new("solsiden"), IsCentre: true, today);

    [Theory]
    [InlineData("2027-03-10", 0, null)]
    [InlineData("2026-01-01", 100_000, null)]
    [InlineData("2027-02", 400, null)]
    [InlineData("2027-03-11", 5, "visits.too_early")]
    [InlineData("2027-03", 5, "visits.too_early")]
    [InlineData("2025-12-31", 5, "visits.too_old")]
    [InlineData("2027-03-10", -1, "visits.out_of_range")]
    [InlineData("2027-03-10", 100_001, "visits.out_of_range")]
    public void begun_days_and_finished_months_of_two_years_can_be_counted(string period, int visits, string? code) =>
        Assert.Equal(code, VisitBook.Empty.Count(context, [Change(period, visits)]).Refusal?.Code);

    [Fact]
    public void a_repeated_count_records_nothing() =>
        Assert.Empty(BookWith(Change("2027-03-01", 5)).Count(context, [Change("2027-03-01", 5)]).Events);

    [Fact]
    public void a_period_that_is_named_twice_is_refused() =>
        Assert.Equal(
            VisitRefusals.Twice,
            VisitBook.Empty.Count(context, [Change("2027-02", 5), Change("2027-02", null)]).Refusal
        );

    [Fact]
    public void a_total_replaces_its_days_and_unknown_is_not_zero()
    {
        var book = BookWith(
            Change("2027-02-03", 20),
            Change("2027-02", 400),
            Change("2027-03-01", 0),
            Change("2026-03", 9)
        );

        var year = book.SumYear(2027, today);

        Assert.Equal([null, 400, 0], year.Months.Select(it => it.Visits));
        Assert.Equal(400, year.Visits);
        Assert.Null(book.SumYear(2025, today).Visits);
    }

    private static VisitCountChange Change(string period, int? visits) => new(VisitTally.Parse(period)!, visits);

    private static VisitBook BookWith(params VisitCountChange[] changes) =>
        VisitBook.Empty.Count(context, [.. changes]).Events.Aggregate(VisitBook.Empty, (book, it) => book.With(it));
}
