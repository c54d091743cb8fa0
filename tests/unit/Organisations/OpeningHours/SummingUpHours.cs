using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.OpeningHours;

public class SummingUpHours
{
    private static readonly DateOnly today = new(2026, 12, 21);
    private static readonly ImmutableArray<DayOfWeek> workdays =
    [
        DayOfWeek.Monday,
        DayOfWeek.Tuesday,
        DayOfWeek.Wednesday,
        DayOfWeek.Thursday,
        DayOfWeek.Friday,
    ];

    [Fact]
    public void weekly_hours_are_summarised_in_one_line()
    {
        Assert.Equal("Mandag til fredag kl. 8–15.30", Of(new WeeklyTime(workdays, new(8, 0), new(15, 30))));
        Assert.Equal(
            "Mandag og torsdag kl. 9–15, annenhver lørdag kl. 12–14, siste søndag i måneden kl. 12–14",
            Of(
                new([DayOfWeek.Thursday, DayOfWeek.Monday], new(9, 0), new(15, 0)),
                new([DayOfWeek.Saturday], new(12, 0), new(14, 0), 2),
                new([DayOfWeek.Sunday], new(12, 0), new(14, 0), OfMonth: WeekOfMonth.Last)
            )
        );
    }

    [Fact]
    public void the_summary_says_ring_first_when_the_hours_are_unchecked_for_60_days()
    {
        var hours = Hours(new WeeklyTime(workdays, new(8, 0), new(15, 30)));
        Assert.Equal("Ring før du kommer", HoursSummary.Format(hours with { Checked = today.AddDays(-60) }, today));
        Assert.Null(HoursSummary.Format(hours with { Week = WeeklyTimes.None }, today));
        Assert.Null(HoursSummary.Format(hours with { Visits = Visits.NoVisits }, today));
    }

    private static string? Of(params ImmutableArray<WeeklyTime> times) => HoursSummary.Format(Hours(times), today);

    private static CentreHours Hours(params ImmutableArray<WeeklyTime> times) =>
        new(WeeklyTimes.None with { Times = times }, Visits.WalkIn, Checked: today);
}
