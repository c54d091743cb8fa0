using NetworkBackend.OpenDoors;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Demo;

public class DatingExamples
{
    /// <summary>Every day of a year, at changing hours.</summary>
    private static readonly DateTimeOffset[] moments =
    [
        .. Enumerable.Range(0, 520).Select(it => TestClock.OrdinaryDay.AddHours(17 * it)),
    ];

    [Fact]
    public void demo_news_is_dated_so_many_days_ago_and_never_in_the_future() => Assert.All(moments, now =>
        {
            var (older, newer) = (DemoDates.MorningDaysAgo(now, 6), DemoDates.MorningDaysAgo(now, 0));
            Assert.InRange(newer, older, now);
            Assert.Equal(Oslo.DayOf(now).AddDays(-6), Oslo.DayOf(older));
        });

    [Theory]
    [InlineData(1, 11, 4)]
    [InlineData(4, 11, 9)] // a Saturday
    [InlineData(51, 12, 28)] // Christmas Eve
    [InlineData(143, 3, 30)] // Good Friday
    public void planned_demo_dates_fall_on_working_days(int daysAhead, int month, int day)
    {
        var planned = DemoDates.WorkingDayAhead(TestClock.OrdinaryDay, daysAhead);
        Assert.Equal((month, day), (planned.Month, planned.Day));
    }

    [Fact]
    public void a_past_demo_date_moves_back_from_a_weekend() =>
        Assert.Equal(new DateOnly(2026, 10, 30), DemoDates.WorkingDayAgo(TestClock.OrdinaryDay, 2));

    [Fact]
    public void an_always_open_demo_centre_stays_open_for_58_days_without_a_season_question() =>
        Assert.All(moments, loaded =>
        {
            WeeklyTime always = new([.. Enum.GetValues<DayOfWeek>()], TimeOnly.MinValue, TimeOnly.MinValue);
            WeeklyTimes week = new([always], DemoDates.AsUsualAnswersForSeasons(Oslo.DayOf(loaded)), OnHolidays: true);
            CentreHours hours = new(week, Visits.WalkIn, Checked: Oslo.DayOf(loaded));
            Assert.Null(week.Check());
            foreach (var now in new[] { loaded, loaded.AddDays(58) })
            {
                Assert.Equal(DoorState.Open, OpeningDays.StateAt(hours, now).State);
                Assert.Null(Seasons.FindUnansweredSeasonQuestion(hours, Oslo.DayOf(now)));
            }
        });
}
