using NetworkBackend.Agendas;
using NetworkBackend.Offerings;

namespace NetworkBackend.Tests.Agendas;

/// <summary>The year's figures ask no grain about a group that can have none.</summary>
public class LeavingOldGroupsOutOfAYear
{
    private static readonly DateOnly today = new(2027, 1, 10);

    [Theory]
    [InlineData(OfferingState.Ended, "2026-06-01", 2027, true)]
    [InlineData(OfferingState.Paused, "2026-06-01", 2027, true)]
    [InlineData(OfferingState.Published, "2026-06-01", 2027, false)]
    [InlineData(OfferingState.Ended, "2026-06-01", 2026, false)]
    [InlineData(OfferingState.Ended, "2026-12-28", 2027, false)]
    public void only_a_group_that_stopped_before_the_year_and_the_last_weeks_is_left_out(
        OfferingState state,
        string changed,
        int year,
        bool isLeftOut
    )
    {
        var group = Planned.Cafe with { State = state, Changed = Noon(changed) };

        Assert.Equal(isLeftOut, new GroupYear(group, year, signUps: []).IsOfEarlierYears(today));
    }

    [Fact]
    public void an_ended_group_with_a_monthly_total_in_the_year_stays()
    {
        var group = Planned.Cafe with { State = OfferingState.Ended, Changed = Noon("2026-06-01") };
        var totals = ImmutableDictionary<DateOnly, int>.Empty.Add(new(2027, 1, 1), 12);

        Assert.False(new GroupYear(group, 2027, signUps: []) { MonthlyTotals = totals }.IsOfEarlierYears(today));
    }

    private static DateTimeOffset Noon(string day) =>
        DateTimeOffset.Parse($"{day}T12:00Z", System.Globalization.CultureInfo.InvariantCulture);
}
