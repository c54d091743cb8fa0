using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.OpenDoors;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

public class ListingManyDoors
{
    [Theory]
    [InlineData(101, 5, 100)]
    [InlineData(100, 5, 100)]
    [InlineData(101, null, 101)]
    public async Task from_a_place_ends_with_a_link_to_all(int doors, int? distance, int shown)
    {
        var now = TestClock.OrdinaryDay;
        Door door = new(new("huset"), DoorState.RingFirst, Opening: null, Next: null, now, "Hamar", Address: null, Telephone: null, distance);
        ShownCentres model = new(Place: null, Near: null, [.. Enumerable.Repeat(door, doors)]);
        using PageRenderer renderer = new(NullLoggerFactory.Instance);

        var page = await renderer.Render<CentresPage>(new(SiteWords.English, "", "/sentre", now), model);

        Assert.Equal(shown, page.Content.AsSpan().Count("/sentre/huset"));
        Assert.Equal(shown < doors, page.Content!.Contains("All centres and opening hours", StringComparison.Ordinal));
    }
}
