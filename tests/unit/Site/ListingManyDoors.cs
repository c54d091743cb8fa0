using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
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
    public async Task a_long_list_of_nearby_centres_is_cut_and_links_to_all_centres(int doors, int? distance, int shown)
    {
        var now = TestClock.OrdinaryDay;
        OpeningStatus door = new(
            new("huset"),
            DoorState.RingFirst,
            Opening: null,
            Next: null,
            now,
            "Hamar",
            Address: null,
            Telephone: null,
            distance
        );
        ShownCentres model = new(TypedPlace: null, DistancesFromPlace: null, [.. Enumerable.Repeat(door, doors)]);
        using PageRenderer renderer = new(NullLoggerFactory.Instance);

        var page = await renderer.RenderSitePage<CentresPage>(new(SiteWords.English, "", "/sentre", now), model);

        Assert.Equal(shown, page.Content.AsSpan().Count("/sentre/huset"));
        Assert.Equal(shown < doors, page.Content!.Contains("All centres and opening hours", StringComparison.Ordinal));
    }

    [Theory, InlineData(0, false), InlineData(60, false), InlineData(61, true), InlineData(290, true)]
    public async Task the_helpline_is_offered_when_nothing_is_open_within_60_km(int distance, bool isOffered)
    {
        var now = TestClock.OrdinaryDay;
        OpeningStatus closed = new(
            new("huset"),
            DoorState.ClosedToday,
            Opening: null,
            Next: null,
            now,
            "Hamar",
            Address: null,
            "62 00 00 01",
            Distance: 0
        );
        var open = closed with { State = DoorState.Open, Distance = distance };
        var nearby = PlaceLocator.FindSoughtPlace("Hamar")!.ToNearestCentresResult([closed, open]);

        var page = await DoorPages.Render<CentresPage>(new ShownCentres("Hamar", nearby, nearby.Doors), now);

        Assert.Equal(isOffered ? 1 : 0, page.QuerySelectorAll("a[href='tel:116123']").Length);
    }

    [Theory, InlineData(-1, false), InlineData(1, true)]
    public async Task a_distant_open_centre_is_suggested_only_until_a_near_cafe_begins(int hours, bool isSuggested)
    {
        var now = TestClock.OrdinaryDay;
        WalkInItem cafe = new(
            now.AddHours(hours),
            now.AddHours(3),
            [new("nb", "<b>Kaffe", "")],
            ForWhom: [],
            new("huset"),
            new("off-k3v9x2m7q4w83"),
            Activity: null
        );
        OpeningStatus closed = new(
            new("huset"),
            DoorState.ClosedToday,
            Opening: null,
            Next: null,
            now,
            "Hamar",
            Address: null,
            Telephone: null,
            Distance: 1
        );
        var nearby = PlaceLocator
            .FindSoughtPlace("Hamar")!
            .ToNearestCentresResult([
                closed with
                {
                    WalkIn = cafe,
                    IsOpenForItem = hours < 0,
                },
                closed,
                closed,
                closed with
                {
                    State = DoorState.Open,
                    Distance = 60,
                },
            ]);
        using PageRenderer renderer = new(NullLoggerFactory.Instance);

        var page = await renderer.RenderSitePage<CentresPage>(
            new(SiteWords.Bokmal, "", "/sentre", now),
            new ShownCentres("Hamar", nearby, nearby.Doors)
        );

        Assert.Contains("&lt;b&gt;Kaffe</a>", page.Content, StringComparison.Ordinal);
        Assert.Equal(isSuggested, page.Content!.Contains("Nærmeste som er åpent", StringComparison.Ordinal));
    }
}
