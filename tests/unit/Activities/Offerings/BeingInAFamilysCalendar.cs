using NetworkBackend.Agendas;
using NetworkBackend.Api.Offerings;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Offerings;

public class BeingInAFamilysCalendar
{
    [Fact]
    public void calendar_entries_never_reveal_the_name_of_the_group()
    {
        DateOnly monday = new(2027, 3, 1);
        WeeklyTimes times = new(
            [new([DayOfWeek.Monday], new(18, 0), new(20, 0))],
            [
                new(monday.AddDays(7), null, [], Reason: "Angstgruppa utgår"),
                new(monday.AddDays(14), null, [new(new(19, 0), new(21, 0))], Reason: "Angstgruppa begynner senere"),
            ],
            monday,
            monday.AddDays(30)
        );
        OfferingFacts group = new(
            OfferingKind.SelfHelpGroup,
            [new("nb", "Angstgruppa", "")],
            [],
            [],
            [],
            null,
            times,
            OfferingAccess.WalkIn,
            new("Hamar", null, null, []),
            null,
            monday
        );
        OfferingView offering = new(
            new("off-aaaaaaaa"),
            1,
            new("kbt"),
            OfferingState.Published,
            group,
            TestClock.OrdinaryDay,
            [],
            []
        );

        var entries = OfferingCalendarEndpoints
            .CalendarEntriesOf(
                CalendarSeries.BuildCalendar(new(offering, null), [], TestClock.OrdinaryDay),
                SiteWords.Bokmal
            )
            .ToArray();

        Assert.Equal(3, entries.Length);
        Assert.All(entries, it => Assert.DoesNotContain("Angst", it.ToString(), StringComparison.Ordinal));
    }
}
