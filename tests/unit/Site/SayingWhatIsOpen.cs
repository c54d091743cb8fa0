using System.Globalization;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Front;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

/// <summary>What a page says about a door, on Monday 21 December 2026 at noon.</summary>
public class SayingWhatIsOpen
{
    private static readonly DateTimeOffset noon = At("2026-12-21T12:00");
    private static readonly OpeningStatus door = new(
        new("sagatun"),
        DoorState.RingFirst,
        null,
        null,
        noon.AddHours(12),
        "Hamar",
        null,
        "62 50 97 55",
        null
    );

    [Fact]
    public void the_status_gives_todays_closing_or_opening_time()
    {
        Opening today = new(At("2026-12-21T08:00"), At("2026-12-21T15:30"));
        Assert.Equal("Åpent nå, til 15.30", Say(door with { State = DoorState.Open, Opening = today }));
        Assert.Equal("Åpner i dag kl. 8", Say(door with { State = DoorState.OpensLater, Opening = today }));
    }

    [Theory]
    [InlineData("2026-12-22T10:00", "Stengt nå. Åpner i morgen kl. 10")]
    [InlineData("2026-12-23T10:00", "Stengt nå. Åpner onsdag kl. 10")]
    [InlineData("2026-12-28T10:00", "Stengt nå. Åpner 28. desember kl. 10")]
    [InlineData("2027-01-04T10:00", "Stengt nå. Åpner 4. januar 2027 kl. 10")]
    public void the_next_opening_day_is_named_in_everyday_words(string opens, string said) =>
        Assert.Equal(
            said,
            Say(door with { State = DoorState.ClosedToday, Next = new(At(opens), At(opens).AddHours(4)) })
        );

    [Theory]
    [InlineData("2026-12-22T00:00", "Åpent nå, til midnatt")]
    [InlineData("2026-12-22T02:00", "Åpent nå, til 2 i natt")]
    [InlineData("2026-12-22T16:00", "Åpent nå, til i morgen kl. 16")]
    [InlineData("2026-12-24T00:00", "Åpent hele døgnet")]
    public void a_closing_time_on_a_later_day_names_the_day(string closes, string said) =>
        Assert.Equal(said, Say(door with { State = DoorState.Open, Opening = new(noon, At(closes)) }));

    [Theory]
    [InlineData("2026-12-21T18:00", "18–24")]
    [InlineData("2026-12-21T00:00", "Åpent hele døgnet")]
    public void hours_until_midnight_end_at_24_and_a_whole_day_is_open_around_the_clock(string opens, string said) =>
        Assert.Equal(
            said,
            SiteWords.Bokmal.DescribeHours(new(new(2026, 12, 21), [new(At(opens), At("2026-12-22T00:00"))], null))
        );

    [Fact]
    public void ring_first_is_shown_only_for_a_centre_with_a_phone_number()
    {
        Assert.Equal("Ring før du kommer", Say(door));
        Assert.Equal("Vi vet ikke når det er åpent", Say(door with { Telephone = null }));
    }

    [Theory]
    [InlineData("2026-12-21T08:00", Visits.RingFirst, ". Åpner i dag kl. 9", "2026-12-21T09:00")]
    [InlineData("2026-12-21T09:00", Visits.RingFirst, ". Noen er der nå, til 15", "2026-12-21T15:00")]
    [InlineData("2026-12-21T18:00", Visits.RingFirst, ". Åpner i morgen kl. 9", "2026-12-22T00:00")]
    [InlineData("2026-12-24T12:00", Visits.WalkIn, ". Åpner mandag kl. 9", "2026-12-25T00:00")]
    [InlineData("2027-03-01T12:00", Visits.RingFirst, "", "2027-03-02T00:00")]
    public void ring_first_is_followed_by_the_opening_time_only_if_the_hours_are_checked(
        string now,
        Visits visits,
        string opening,
        string changesAt
    )
    {
        var centre = DoorPages.HouseIn("Hamar", "huset");

        var found = CentreOpeningStatus.ComputeAt(
            centre with
            {
                Hours = centre.Hours! with { Visits = visits },
            },
            [],
            At(now)
        );

        Assert.Equal(
            $"Ring før du kommer{opening}",
            SiteWords.Bokmal.DescribeOpeningStatus(found, At(now)).Replace('\u00a0', ' ')
        );
        Assert.Equal((DoorState.RingFirst, false, At(changesAt)), (found.State, found.CanWalkIn, found.ChangesAt));
    }

    [Fact]
    public void consecutive_days_with_the_same_exception_are_shown_as_one_range()
    {
        ImmutableArray<OpeningDay> days =
        [
            Closed(24),
            Closed(25),
            Closed(26),
            new(new(2026, 12, 28), [new(At("2026-12-28T10:00"), At("2026-12-28T14:00"))], null),
        ];
        Assert.Equal(
            ["24.–26. desember: Stengt, jul", "28. desember: 10–14"],
            SiteWords.Bokmal.DescribeExceptionDays(days).AsEnumerable()
        );
    }

    [Fact]
    public void a_page_expires_at_the_first_change_of_a_centres_opening_status() =>
        Assert.Equal(
            noon.AddHours(1),
            new SitePage("").WithExpiryAtStatusChange(door, door with { ChangesAt = noon.AddHours(1) }).ValidUntil
        );

    [Fact]
    public void a_town_is_shown_as_open_on_the_map_if_one_of_its_centres_is_open()
    {
        var towns = TownOnMap.FromCentres([
            door,
            door with
            {
                State = DoorState.Open,
            },
            door with
            {
                Town = "Tromsø",
            },
            door with
            {
                Town = "Ukjent",
            },
        ]);
        Assert.Equal([("Tromsø", false), ("Hamar", true)], towns.Select(it => (it.Name, it.HasOpenCentre)));
    }

    [Fact]
    public void a_city_gets_its_name_on_the_map_before_smaller_towns()
    {
        string[] names = ["Asker", "Sandvika", "Ski", "Lillestrøm", "Jessheim", "Kongsvinger", "Drammen", "Oslo"];

        var towns = TownOnMap.FromCentres([.. names.Select(it => door with { Town = it })]);

        Assert.Equal(names.Length, towns.Length);
        Assert.NotNull(towns.Single(it => it.Name == "Oslo").Label);
    }

    [Fact]
    public void neighbouring_towns_are_all_named_on_the_map()
    {
        string[] names = ["Fagernes", "Hamar", "Lillehammer"];

        var towns = TownOnMap.FromCentres([.. names.Select(it => door with { Town = it })]);

        Assert.Equal(names.Length, towns.Count(it => it.Label is not null));
    }

    private static OpeningDay Closed(int day) => new(new(2026, 12, day), [], "jul");

    /// <summary>The time of day stays on one line with its word.</summary>
    private static string Say(OpeningStatus of) =>
        SiteWords.Bokmal.DescribeOpeningStatus(of, noon).Replace('\u00a0', ' ');

    private static DateTimeOffset At(string local) =>
        new(DateTime.Parse(local, CultureInfo.InvariantCulture), TimeSpan.FromHours(1));
}
