using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.OpeningHours;

public class AskingAboutSeasons
{
    private static readonly CentreHours hours = new(
        WeeklyTimes.None with
        {
            Times = [new([DayOfWeek.Monday, DayOfWeek.Thursday], new(10, 0), new(14, 0))],
        },
        Visits.WalkIn
    );

    [Theory]
    [InlineData(2026, 11, 30, null)]
    [InlineData(2026, 12, 1, Season.Christmas)]
    [InlineData(2027, 2, 27, null)]
    [InlineData(2027, 2, 28, Season.Easter)]
    [InlineData(2027, 3, 28, null)]
    [InlineData(2027, 6, 1, Season.Summer)]
    public void the_question_about_holiday_hours_appears_some_weeks_before_the_season(
        int year,
        int month,
        int day,
        Season? season
    ) => Assert.Equal(season, Seasons.FindUnansweredSeasonQuestion(hours, new(year, month, day))?.Season);

    [Fact]
    public void the_question_ends_when_every_day_of_the_season_is_answered()
    {
        DateOnly today = new(2026, 12, 10);
        Assert.NotNull(Seasons.FindUnansweredSeasonQuestion(With(new(new(2026, 12, 24), null, [])), today)); // 31 December is open
        Assert.Null(Seasons.FindUnansweredSeasonQuestion(With(new(new(2026, 12, 24), new(2027, 1, 1), [])), today));
        Assert.Null(
            Seasons.FindUnansweredSeasonQuestion(
                With(new(new(2026, 12, 24), new(2027, 1, 1), [], AsUsual: true)),
                today
            )
        );
    }

    [Fact]
    public void a_centre_without_hours_or_visits_is_not_asked()
    {
        Assert.Null(Seasons.FindUnansweredSeasonQuestion(hours with { Week = WeeklyTimes.None }, new(2026, 12, 10)));
        Assert.Null(Seasons.FindUnansweredSeasonQuestion(hours with { Visits = Visits.NoVisits }, new(2026, 12, 10)));
    }

    private static CentreHours With(WeeklyException answer) => hours with { Week = hours.Week.With(answer) };
}
