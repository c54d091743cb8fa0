using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Texts;

/// <summary>The first of March is closed with a public reason.</summary>
public class ChoosingPublicReasons
{
    private const string Stored = "Tone er syk";
    private const string General = PublicReasons.General;

    private static readonly WeeklyTimes week = WeeklyTimes.None.With(Closed(1, Stored));

    [Theory]
    [InlineData(1, Stored, null, Stored)]
    [InlineData(1, Stored, false, General)]
    [InlineData(1, "Vi maler", null, General)]
    [InlineData(1, "Vi maler", true, "Vi maler")]
    [InlineData(8, Stored, null, General)]
    [InlineData(8, "Gjelder 15076500565", true, "Gjelder 15076500565")]
    [InlineData(8, null, null, null)]
    [InlineData(8, "", false, "")]
    public void one_day_gets_its_reason_and_loses_the_flag(int day, string? reason, bool? isPublic, string? expected)
    {
        var sent = Closed(day, reason) with { ReasonIsPublic = isPublic };

        Assert.Equal(Closed(day, expected), PublicReasons.Choose(sent, week));
    }

    [Theory, InlineData(1, 5), InlineData(8, 8)]
    public void a_stored_reason_stays_when_its_days_change(int first, int last)
    {
        ImmutableArray<WeeklyException> sent = [Closed(first, Stored) with { Until = new DateOnly(2027, 3, last) }];

        Assert.Equal(Stored, Assert.Single(PublicReasons.Choose(sent, week)).Reason);
    }

    [Theory, InlineData(3, 3, Stored), InlineData(1, 9, Stored), InlineData(6, 9, General)]
    public void an_added_exception_keeps_the_reason_that_one_of_its_days_has(int first, int last, string expected)
    {
        var holiday = WeeklyTimes.None.With(Closed(1, Stored) with { Until = new DateOnly(2027, 3, 5) });
        var sent = Closed(first, Stored) with { Until = new DateOnly(2027, 3, last) };

        Assert.Equal(expected, PublicReasons.Choose(sent, holiday).Reason);
    }

    [Fact]
    public void a_repeated_list_does_not_publish_the_same_words_on_another_day()
    {
        ImmutableArray<WeeklyException> sent = [Closed(1, Stored) with { ReasonIsPublic = true }, Closed(8, Stored)];
        var saved = WeeklyTimes.None with { Exceptions = PublicReasons.Choose(sent, stored: null) };

        var repeated = PublicReasons.Choose(sent, saved);

        Assert.Equal([Stored, General], repeated.Select(it => it.Reason));
    }

    private static WeeklyException Closed(int day, string? reason) =>
        new(new DateOnly(2027, 3, day), Until: null, Times: [], Reason: reason);
}
