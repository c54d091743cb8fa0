using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A Tuesday group that has met for long is entered on Friday 22 January, and then moved to Thursdays.</summary>
public class ComparingPastDates
{
    private static readonly DateTimeOffset entered = new(2027, 1, 22, 10, 0, 0, TimeSpan.Zero);
    private static readonly DateOnly first = new(2027, 1, 11);

    [Fact]
    public void counts_from_before_the_move_show_that_it_met_on_tuesdays()
    {
        var changes = CompareAfterMove(Counts(12));

        Assert.Equal([14, 21], changes.Added.Select(it => it.Day));
        Assert.Equal([12, 19], changes.Removed.Select(it => it.Day));
    }

    [Fact]
    public void without_counts_the_move_may_correct_a_slip_and_applies_to_the_past() =>
        Assert.Equal(PastDateChanges.None, CompareAfterMove(Counts()));

    private static ImmutableArray<OfferingCount> Counts(params int[] days) =>
        [.. days.Select(it => new OfferingCount(new(2027, 1, it), People: 5))];

    private static PastDateChanges CompareAfterMove(ImmutableArray<OfferingCount> counts)
    {
        var published = Offering.None with
        {
            State = OfferingState.Published,
            Facts = FactsOn(DayOfWeek.Tuesday),
            Changed = entered,
            Counts = counts,
        };
        var moved = published with { Facts = FactsOn(DayOfWeek.Thursday), Changed = entered.AddHours(1) };
        return PastDateComparison.Compare([published, moved], first, houseHours: null, entered.AddHours(2));
    }

    private static OfferingFacts FactsOn(DayOfWeek day) =>
        WantedOfferingFields.Defaults with
        {
            Times = WeeklyTimes.None with { Times = [new([day], new(10, 0), new(12, 0))] },
        };
}
