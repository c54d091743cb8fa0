using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class PreparingAReport
{
    private static readonly ActivityCounted count = new(new(Physical: 8, Digital: null), new(2026, 9, 15), Ends);
    private static readonly ActivityReporting counted = ActivityReporting.None.With(count);
    private static readonly Commission byKbt = new([new(Kbt, PartnerRole.Commissioner)]);

    [Fact]
    public void a_repeated_count_changes_nothing() => Assert.Equal("so", OutcomeCode(counted.CountDay(count)));

    [Fact]
    public void a_count_of_nobody_removes_the_day() =>
        Assert.Empty(counted.With(count with { Counted = new(Physical: 0, Digital: null) }).CountedDays);

    [Fact]
    public void publishing_the_report_ends_the_reviews() =>
        Assert.Empty(counted.With(new ReportReviewRequested(Kbt)).With(new ActivityReported(Ends)).Reviewers);

    [Fact]
    public void a_commissioning_service_stays_after_the_first_sign_up() =>
        Assert.Equal(
            ActivityRefusals.CommissionerStays,
            byKbt.CheckChangeTo(new([]), hasSignUps: true, hasBegun: false)
        );

    [Fact]
    public void no_service_is_added_after_the_start() =>
        Assert.Equal(
            ActivityRefusals.AlreadyBegun,
            new Commission([]).CheckChangeTo(byKbt, hasSignUps: false, hasBegun: true)
        );
}
