using AngleSharp.Dom;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.SiteSearch;
using NetworkBackend.Web.Centres;
using NetworkBackend.Web.Front;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Search;
using static NetworkBackend.Tests.Agendas.Planned;
using static NetworkBackend.Tests.Site.DoorPages;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// On a Tuesday evening, the three nearest centres are closed, the fourth has an item from 18 to 21, and one far away
/// is open.
/// </summary>
public class FindingSomewhereToGoNow
{
    private static readonly (string Home, string Near, string Far)[] towns =
    [
        ("Drammen", "Oslo", "Trondheim"),
        ("Vadsø", "Kirkenes", "Harstad"),
        ("Elverum", "Hamar", "Bergen"),
    ];

    private static readonly CentreWithHours host = HouseIn("Oslo", "vert");

    [Theory]
    [InlineData(true, "")]
    [InlineData(true, " For deg som har det vanskelig selv.", ForWhom.Users)]
    [InlineData(true, " For deg som har det vanskelig selv og pårørende.", ForWhom.Users, ForWhom.Relatives)]
    [InlineData(false, " For pårørende.", ForWhom.Relatives)]
    [InlineData(false, " For unge.", ForWhom.YoungPeople)]
    [InlineData(false, " For ansatte.", ForWhom.Staff)]
    public Task all_pages_show_the_same_opening_status_before_during_and_after_an_offering(
        bool counts,
        string audience,
        params ForWhom[] people
    ) => AssertEvening([Offering("Kafé", 18, 21, people)], [], counts, audience);

    [Theory]
    [InlineData(true, "")]
    [InlineData(true, "", "rus")]
    [InlineData(false, " For pårørende.", "pårørende")]
    [InlineData(false, " For unge.", "unge")]
    public Task all_pages_show_the_same_opening_status_before_during_and_after_an_activity(
        bool counts,
        string audience,
        params string[] tags
    ) => AssertEvening([], [Activity(tags)], counts, audience);

    [Fact]
    public void the_item_for_everybody_wins_among_simultaneous_items()
    {
        OfferingView[] items =
        [
            Offering("Gruppe", 17, 22, ForWhom.Relatives),
            Offering("Ung", 18, 21, ForWhom.YoungPeople),
            Offering("Kafé", 18, 20),
        ];
        var directory = new AgendaSources([host], items, []).Directory;

        var doors = Enumerable
            .Range(17, 4)
            .Select(hour => directory.OpenCentresAt(At(Tuesday, hour)).StatusesInDisplayOrder[0]);

        Assert.Equal(
            [("Gruppe", false), ("Kafé", true), ("Kafé", true), ("Gruppe", false)],
            doors.Select(it => (it.WalkIn!.Titles[0].Title, it.CanWalkIn))
        );
    }

    [
        Theory,
        InlineData(Visits.WalkIn, DoorState.HasClosed),
        InlineData(Visits.RingFirst, DoorState.RingFirst),
        InlineData(Visits.NoVisits, DoorState.NoVisits)
    ]
    public async Task a_drop_in_item_shows_the_centre_as_open_but_not_as_answering_the_phone(
        Visits visits,
        DoorState state
    )
    {
        var centre = host with { Hours = host.Hours! with { Visits = visits } };
        var openCentres = new AgendaSources([centre, Centre], [Offering("Kafé", 18, 21)], []).Directory.OpenCentresAt(
            At(Tuesday, 19)
        );

        var page = await List(openCentres, "Oslo", At(Tuesday, 19));

        Assert.Equal(state, Assert.Single(openCentres.CentresToVisit([Centre.Id])).State);
        Assert.Null(openCentres.TelephoneOfNearestOpenCentre(Centre));
        Assert.Equal("open for-item", page.QuerySelector(".doors li")!.ClassName);
        Assert.NotNull(page.QuerySelector("a[href='tel:116123']"));
    }

    [Theory]
    [InlineData(20, 2, 23, "Bare kom Kafé nå, til 2 i natt.")]
    [InlineData(20, 0, 23, "Bare kom Kafé nå, til midnatt.")]
    [InlineData(20, 2, 25, "Bare kom Kafé nå, til 2.", "Åpner i dag kl. 9")]
    [InlineData(7, 9, 8, "Bare kom Kafé nå, til 9.", "Åpner i dag kl. 9")]
    [InlineData(14, 17, 14, "Åpent nå, til 15")]
    [InlineData(14, 17, 15, "Bare kom Kafé nå, til 17.")]
    public async Task a_centres_row_gives_the_items_end_time_at_night_and_beside_the_opening_hours(
        int starts,
        int ends,
        int hour,
        params string[] lines
    )
    {
        var now = At(Tuesday, 0).AddHours(hour);
        var openCentres = new AgendaSources([host], [Offering("Kafé", starts, ends)], []).Directory.OpenCentresAt(now);

        var row = (await List(openCentres, "Oslo", now)).RowOf("vert")!;

        Assert.Equal(lines, row.Paragraphs()[1..]);
    }

    [Fact]
    public void a_multi_day_activity_is_named_but_does_not_show_the_centre_as_open_at_night()
    {
        var exhibition = Activity() with { Ends = At(Tuesday.AddDays(3), 15) };

        var door = new AgendaSources([host], [], [exhibition])
            .Directory.OpenCentresAt(At(Tuesday.AddDays(1), 3))
            .StatusesInDisplayOrder[0];

        Assert.NotNull(door.WalkIn);
        Assert.False(door.CanWalkIn);
    }

    [Fact]
    public async Task a_row_has_the_street_only_where_a_town_has_several_centres()
    {
        OpenCentres openCentres = new([host, HouseIn("OSLO", "nabo"), HouseIn("Hamar", "alene")], Now);

        var page = await List(openCentres, "Oslo", Now);

        Assert.Equal(
            ["Storgata 1", "Storgata 1"],
            page.Paragraphs().Where(it => it.StartsWith("Storgata", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("Torget 2, 5014 BERGEN", "Torget 2")]
    [InlineData("Kulturhuset, Torget 2, 5014 Bergen", "Kulturhuset, Torget 2")]
    [InlineData("Torget 2, 5221 Nesttun", "Torget 2, 5221 Nesttun")]
    [InlineData("Torget 2, inngang bak", "Torget 2, inngang bak")]
    [InlineData("Torget 2", "Torget 2")]
    public void a_row_leaves_out_only_the_town_that_its_heading_has(string address, string shown) =>
        Assert.Equal(shown, StreetAddress.ShortenWithinTown("Bergen", address));

    private static async Task AssertEvening(
        OfferingView[] offerings,
        ActivityView[] activities,
        bool counts,
        string audience
    )
    {
        const string Closed = "Stengt nå. Åpner i morgen kl. 9";
        string[] announced = [Closed, $"Bare kom Kafé, i dag kl. 18–21.{audience}"];
        (int Hour, bool IsLit, string[] Lines)[] moments =
        [
            (17, false, announced),
            (18, counts, counts ? [$"Bare kom Kafé nå, til 21.{audience}"] : announced),
            (21, false, [Closed]),
        ];
        foreach (var (home, near, far) in towns)
        {
            var distant = HouseIn(far, "fjern") with
            {
                Hours = host.Hours! with { Week = new([new([DayOfWeek.Tuesday], new(9, 0), new(23, 0))], []) },
            };
            CentreWithHours[] centres =
            [
                HouseIn(home, "en"),
                HouseIn(home, "to"),
                HouseIn(home, "tre"),
                HouseIn(near, "vert"),
                distant,
            ];

            // One directory for the evening, because it remembers the doors until they change.
            var directory = new AgendaSources(centres, offerings, activities).Directory;
            foreach (var (hour, isLit, lines) in moments)
            {
                var now = At(Tuesday, hour);
                var openCentres = directory.OpenCentresAt(now);
                var list = await List(openCentres, home, now);
                SiteAnswer answer = new(Words: "", From(openCentres, home), TextWithoutPlace: "", IsRewritten: true);
                SearchPageModel model = new(new() { Words = home }, answer, Help: [])
                {
                    Surroundings = new(Surroundings.DoorsAround(answer.Place!), Items: []),
                };
                var search = await Render<SearchPage>(model, now);
                var nearestOpen = list.QuerySelector("section > p > b + a")?.GetAttribute("href");

                Assert.Equal(lines, list.RowOf("vert")!.Paragraphs()[1..]);
                Assert.Equal(isLit, list.RowOf("vert")!.ClassList.Contains("open"));
                Assert.Equal(isLit ? "/sentre/vert" : null, nearestOpen);
                Assert.Equal(isLit, search.RowOf("vert")!.ClassList.Contains("open"));
                Assert.Null(search.RowOf("fjern"));
                Assert.Equal(
                    isLit,
                    TownOnMap
                        .FromCentres(openCentres.StatusesInDisplayOrder)
                        .Any(it => it.Name == near && it.HasOpenCentre)
                );
                Assert.Equal(isLit, openCentres.CentresToVisit([]).Any(it => it.Centre == host.Id));
            }
        }
    }

    private static OpeningStatusesNearPlace From(OpenCentres openCentres, string town)
    {
        var sought = PlaceLocator.FindSoughtPlace(town)!;
        return sought.ToNearestCentresResult(openCentres.StatusesByDistanceFrom(sought.Place));
    }

    private static Task<IElement> List(OpenCentres openCentres, string town, DateTimeOffset now)
    {
        var nearby = From(openCentres, town);
        return Render<CentresPage>(new ShownCentres(town, nearby, nearby.Doors), now);
    }

    private static OfferingView Offering(string title, int starts, int ends, params ForWhom[] people) =>
        Cafe with
        {
            Id = new($"off-aaaa{starts:00}{ends:00}"),
            Owner = host.Id,
            Facts = Cafe.Facts with
            {
                Texts = [new("nb", title, "")],
                ForWhom = [.. people],
                Times = new([new([DayOfWeek.Tuesday], new(starts, 0), new(ends, 0))], []),
                Place = Cafe.Facts.Place with { Location = Location.At(host.Id) },
            },
        };

    private static ActivityView Activity(params string[] tags) =>
        Course with
        {
            Starts = At(Tuesday, 18),
            Ends = At(Tuesday, 21),
            Profile = Course.Profile with
            {
                Title = "Kafé",
                Access = OfferingAccess.WalkIn,
                Location = Location.At(host.Id),
                Tags = [.. tags],
            },
        };
}
