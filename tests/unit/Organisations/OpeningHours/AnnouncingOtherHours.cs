using NetworkBackend.OpeningHours;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.OpeningHours;

public class AnnouncingOtherHours
{
    private const string SummerLine = "7. juni – 27. august: 11–14, Sommertid (ikke dager som ellers er stengt)";

    private static readonly WeeklyException summer = new(
        new(2027, 6, 7),
        new(2027, 8, 27),
        [new(new(11, 0), new(14, 0))],
        Reason: "Sommertid"
    );

    [Theory]
    [InlineData(6, 1)]
    [InlineData(8, 20)]
    public void other_hours_are_one_line_for_their_whole_period(int month, int day) =>
        Assert.Equal([SummerLine], LinesOn(new(2027, month, day), summer));

    [Fact]
    public void a_late_closing_within_the_period_is_announced_with_it() =>
        Assert.Equal(
            [SummerLine, "16.–22. august: Stengt"],
            LinesOn(new(2027, 6, 1), summer, new(new(2027, 8, 16), new(2027, 8, 22), []))
        );

    [Theory]
    [InlineData(5, 20)]
    [InlineData(8, 28)]
    public void a_distant_or_past_period_is_not_announced(int month, int day) =>
        Assert.Empty(LinesOn(new(2027, month, day), summer));

    private static string[] LinesOn(DateOnly today, params ImmutableArray<WeeklyException> exceptions)
    {
        var week = WeeklyTimes.None with
        {
            Times = [new([DayOfWeek.Monday, DayOfWeek.Friday], new(8, 0), new(15, 0))],
            Exceptions = exceptions,
        };
        return [.. SiteWords.Bokmal.DescribeSpecialHours(UpcomingSpecialHours.Compute(week, today), today)];
    }
}
