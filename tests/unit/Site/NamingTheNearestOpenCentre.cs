using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Tests.Site;

public class NamingTheNearestOpenCentre
{
    [Theory, InlineData(60, true), InlineData(61, false), InlineData(1207, false)]
    public async Task an_open_centre_is_named_above_the_closed_ones_only_within_60_km(int distance, bool isNamed)
    {
        var now = TestClock.OrdinaryDay;
        OpeningStatus own = new(
            new("huset"),
            DoorState.ClosedToday,
            Opening: null,
            Next: null,
            now,
            "Vadsø",
            Address: null,
            Telephone: null,
            Distance: 0
        );
        var open = own with { Centre = new("annet"), State = DoorState.Open, Distance = distance };
        OpeningStatusesNearPlace nearby = new("Vadsø", [own, own, own, open], Others: []);

        var page = await DoorPages.Render<CentresPage>(new ShownCentres("Vadsø", nearby, nearby.Doors), now);
        var shortList = OpenCentresOnPages.NearestToVisit(nearby.Doors, maxCount: 3);

        Assert.Equal(isNamed, page.TextContent.Contains("Nærmeste som er åpent", StringComparison.Ordinal));
        Assert.NotNull(page.RowOf("huset"));
        Assert.Equal([0, 0, isNamed ? distance : 0], shortList.Select(it => it.Distance));
    }
}
