using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class ShowingTheNextDays
{
    [Theory]
    [InlineData(new[] { 0, 1, 2, 3 }, new[] { 0, 1, 2 }, 3)]
    [InlineData(new[] { 2, 3, 11, 12 }, new[] { 2, 3, 11 }, 12)]
    [InlineData(new[] { 1, 50, 300 }, new[] { 1, 50, 300 }, null)]
    [InlineData(new[] { 1, 400 }, new[] { 1 }, 400)]
    [InlineData(new[] { 400 }, new int[0], 400)]
    public void a_glimpse_has_the_first_three_days_with_anything_and_one_later_activity(
        int[] all,
        int[] shown,
        int? later
    )
    {
        var page = ReadGlimpse([], [.. all.Select(ActivityAfterDays)]);

        Assert.Equal(shown, page.Items.Select(it => it.Day.DayNumber - Monday.DayNumber));
        Assert.Equal(later, page.LaterActivity?.Day.DayNumber - Monday.DayNumber);
    }

    [Fact]
    public void a_weekly_offering_comes_before_an_activity_in_three_weeks()
    {
        var cafe = Cafe.With(it => it with { Times = [new([DayOfWeek.Wednesday], new(12, 0), new(14, 0))] });

        var page = ReadGlimpse([cafe], [ActivityAfterDays(21, number: 0)]);

        Assert.Equal([2, 9, 16], page.Items.Select(it => it.Day.DayNumber - Monday.DayNumber));
        Assert.Equal(Monday.AddDays(21), page.LaterActivity?.Day);
    }

    [Fact]
    public void a_glimpse_counts_the_omitted_occurrences_of_each_day()
    {
        int[] daysAhead = [0, 0, 1, 1, 1, 9, 9, 9, 9, 9];

        var page = ReadGlimpse([], [.. daysAhead.Select(ActivityAfterDays)]);

        Assert.Equal(6, page.Items.Length);
        Assert.Equal([(Tuesday, 1), (Monday.AddDays(9), 3)], page.ShortenedDays.Select(it => (it.Day, it.Omitted)));
    }

    private static ActivityView ActivityAfterDays(int days, int number) =>
        Course with
        {
            Id = new($"act-aaaaaaa{number}"),
            Starts = At(Monday.AddDays(days), 12),
            Ends = At(Monday.AddDays(days), 14),
        };

    private static AgendaPage ReadGlimpse(OfferingView[] offerings, ActivityView[] activities)
    {
        AgendaSelection selection = new(Monday, Monday.AddYears(1))
        {
            IsFromNow = true,
            MaxDays = 3,
            MostOfADay = 2,
        };
        SelectedAgenda agenda = new(new([Centre], offerings, activities), selection, Now);
        return agenda.UpcomingPage(after: null, limit: 6);
    }
}
