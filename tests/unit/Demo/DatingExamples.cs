using NetworkBackend.Formats.OsloTime;
using NetworkBackend.OpeningHours;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Tests.Silo;
using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Layout;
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
    public async Task the_first_demo_centre_has_a_date_today_and_a_figure_this_year_on_every_day_of_a_year()
    {
        var demo = await DemoFile.Read(SiloHost.WholeDemoFile, "nb", CancellationToken.None);
        var groups = demo.Offerings!.Where(it => it.Centre == demo.Examples.First() && it.Times is not null).ToList();

        Assert.All(moments.Select(Oslo.DayOf), today =>
        {
            var weeks = groups.ConvertAll(it => DemoOfferings.TimesOf(demo, it, today));
            var counts = weeks.SelectMany(it => DemoDates.CountsSinceStart(it, usualPeople: 5, today)).ToList();
            Assert.All(weeks, it => Assert.Null(it.Check()));
            Assert.Contains(weeks, it => !it.ScheduleOn(today).Times.IsEmpty);
            Assert.Contains(counts, it => it.Day.Year == today.Year);
            Assert.DoesNotContain(counts, it => it.Day > today);
        });
    }

    [Fact]
    public async Task the_first_demo_centre_has_a_note_in_the_rest_of_the_week_on_every_day_of_a_year()
    {
        var demo = await DemoFile.Read(SiloHost.WholeDemoFile, "nb", CancellationToken.None);
        var noted = demo.Offerings!.Where(it => demo.DateNotes!.ContainsKey(it.Id)).ToList();

        Assert.All(noted, it => Assert.Equal(demo.Examples.First(), it.Centre));
        Assert.All(moments.Select(Oslo.DayOf), today =>
        {
            var dates = noted.ConvertAll(it => DemoDates.NextDate(DemoOfferings.TimesOf(demo, it, today), today));
            Assert.DoesNotContain(null, dates);
            Assert.InRange(dates.Min()!.Value, today, DayRange.WeekOf(today).Last);
        });
    }

    [Fact]
    public async Task every_demo_house_has_valid_visits_in_the_current_year_on_every_day_of_a_year()
    {
        var demo = await DemoFile.Read(SiloHost.WholeDemoFile, "nb", CancellationToken.None);

        foreach (var centre in demo.Centres.Where(it => it.Example))
        {
            Assert.All(moments.Select(Oslo.DayOf), today =>
            {
                var counts = DemoDates.VisitsInYear(centre.Hours!.ToWeeklyTimes(), demo.HouseVisits![centre.Id], today);
                VisitContext context = new(Caller.System, new(centre.Id), IsCentre: true, today);
                Assert.Null(VisitBook.Empty.Count(context, counts).Refusal);
                Assert.Contains(counts, it => it.Tally.First.Year == today.Year && it.Visits > 0);
            });
        }
    }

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
