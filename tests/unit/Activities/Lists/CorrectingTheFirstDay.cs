using NetworkBackend.Lists.Matching;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Lists;

/// <summary>A group meets on Tuesdays until Monday 14 September 2026, when its new times begin.</summary>
public class CorrectingTheFirstDay
{
    private static readonly DateOnly wrongDay = new(2026, 9, 14);
    private static readonly WeeklyTime tuesdays = new([DayOfWeek.Tuesday], new(11, 0), new(13, 0));
    private static readonly WeeklyTime thursdays = tuesdays with { Days = [DayOfWeek.Thursday] };

    public static TheoryData<string, int> Corrections { get; } =
        new()
        {
            { "moved", 21 },
            { "moved", -7 },
            { "added", 21 },
            { "fortnightly", 7 },
            { "fortnightly", -7 },
        };

    [Theory, MemberData(nameof(Corrections))]
    public void a_corrected_day_gives_the_dates_that_the_right_day_would_have_given(string change, int daysLater)
    {
        ImmutableArray<WeeklyTime> times = change switch
        {
            "added" => [tuesdays, thursdays],
            "fortnightly" => [thursdays with { Every = 2, From = wrongDay.AddDays(-21) }],
            _ => [thursdays],
        };
        WeeklyTimes before = new([tuesdays], Exceptions: []);
        var wanted = before with { Times = times };
        var wrong = WeeklyChanges.ChangeFrom(before, wanted, wrongDay);
        var right = WeeklyChanges.ChangeFrom(before, wanted, wrongDay.AddDays(daysLater));

        var corrected = wrong with { Times = LatestTimeChanges.MoveTo(wrong, wrongDay.AddDays(daysLater)) };

        Assert.Equal(wrongDay, LatestTimeChanges.FirstDayOf(wrong));
        Assert.True(WeeklyChanges.HaveSameDates(right, corrected, wrongDay.AddDays(-30)));
    }

    [Theory]
    [InlineData(15, 12, 16, true), InlineData(17, 12, 18, true), InlineData(16, 12, 16, true)]
    [InlineData(17, 10, 18, false), InlineData(16, 12, 17, false), InlineData(17, 12, 19, false)]
    public void new_times_apply_already_if_they_begin_as_soon_as_they_can(
        int day,
        int hour,
        int firstDay,
        bool expected
    )
    {
        WeeklyTimes before = new([tuesdays], Exceptions: []);
        var changed = WeeklyChanges.ChangeFrom(before, before with { Times = [thursdays] }, new(2026, 9, firstDay));

        Assert.Equal(expected, LatestTimeChanges.ApplyAlready(changed, new DateTime(2026, 9, day, hour, 0, 0)));
    }

    [Fact]
    public void times_that_have_never_changed_have_no_day_to_correct() =>
        Assert.Null(LatestTimeChanges.FirstDayOf(new([tuesdays], Exceptions: [], From: wrongDay)));
}
