using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.OpeningHours;

public class FindingAPlace
{
    private static readonly DateTimeOffset now = new(2026, 12, 21, 10, 0, 0, TimeSpan.Zero);
    private static readonly ImmutableArray<CentreWithHours> centres =
    [
        Centre("bikuben", "Borkenes", "Nord-Norge", "77 00 00 00"),
        Centre("midtpunktet", "Grue", "Innlandet"),
        Centre("nowhere", "Ingensteds", null),
        Centre("example", "Kirkenær", "Innlandet", "00 00 00 00"),
        Centre("sagatun", "Hamar", "Innlandet", "62 50 97 55"),
        Centre("varres", "Trondheim", "Midt-Norge"),
    ];

    [Theory]
    [InlineData("Elverum", "Elverum")]
    [InlineData("elverum", "Elverum")]
    [InlineData("  ELVERUM  kommune", "Elverum")]
    [InlineData("2409 Elverum", "Elverum")]
    [InlineData("kafé i Elverum", "Elverum")]
    [InlineData("gjovik", "Gjøvik")]
    [InlineData("gjoevik", "Gjøvik")]
    [InlineData("alesund", "Ålesund")]
    [InlineData("aalesund", "Ålesund")]
    [InlineData("Tromsö", "Tromsø")]
    [InlineData("Mo i Rana", "Mo i Rana")]
    [InlineData("aurskog høland", "Aurskog-Høland")]
    [InlineData("karasjohka", "Kárášjohka")]
    [InlineData("2406", "Elverum")]
    [InlineData("2406 Elverum", "Elverum")]
    [InlineData("0150 Oslo", "Oslo")]
    [InlineData("9170", "Longyearbyen")]
    [InlineData("Kautokeino/Guovdageainnu", "Kautokeino")]
    public void a_place_is_found_by_common_spellings_of_its_name(string typed, string name) =>
        Assert.Equal(name, PlaceNames.FindByNameOrPostcode(typed)[0].Name);

    [Theory]
    [InlineData("rus")]
    [InlineData("krise")]
    [InlineData("hjelp i dag")]
    [InlineData("")]
    [InlineData("Stockholm")]
    public void a_text_that_is_not_a_place_name_finds_nothing(string typed) =>
        Assert.Empty(PlaceNames.FindByNameOrPostcode(typed));

    [Theory]
    [InlineData("elvrum", "Elverum")]
    [InlineData("Hammar", "Hamar")]
    [InlineData("hamr", "Hamar")]
    [InlineData("trondhjem", "Trondheim")]
    [InlineData("2406 Elvrum", "Elverum")]
    [InlineData("Storgata 1, 2406 Elvrum", "Elverum")]
    public void a_misspelled_name_gives_a_guess_but_no_exact_match(string typed, string name)
    {
        Assert.Empty(PlaceNames.FindByNameOrPostcode(typed));
        Assert.Equal(name, PlaceNames.GuessPlaces(typed)[0].Name);
    }

    [Theory]
    [InlineData("")]
    [InlineData("rus")]
    [InlineData("Stockholm")]
    [InlineData("hvor som helst")]
    [InlineData("konferanse 2025")]
    [InlineData("2025 konferanse")]
    public void a_text_unlike_any_place_name_gives_no_guess(string typed) =>
        Assert.Empty(PlaceNames.GuessPlaces(typed));

    [Fact]
    public void a_postcode_chooses_among_places_with_the_same_name() =>
        Assert.Equal("Østfold", Assert.Single(PlaceNames.FindByNameOrPostcode("1592 Våler")).CountyOrMunicipality);

    [Fact]
    public void the_place_list_has_more_than_2000_places() => Assert.True(PlaceList.Instance.Places.Count > 2000);

    [Fact]
    public void an_ambiguous_name_gives_all_its_places_unless_the_county_is_added()
    {
        Assert.Equal(
            ["Våler, Østfold", "Våler, Innlandet"],
            PlaceNames.FindByNameOrPostcode("våler").Select(it => it.FullName)
        );
        Assert.Equal(
            "Innlandet",
            Assert.Single(PlaceNames.FindByNameOrPostcode("Våler, Innlandet")).CountyOrMunicipality
        );
        Assert.Equal("Østfold", Assert.Single(PlaceNames.FindByNameOrPostcode("valer (ostfold)")).CountyOrMunicipality);
        Assert.Equal(
            ["Telemark", "Nordland"],
            PlaceNames.FindByNameOrPostcode("Bø").Select(it => it.CountyOrMunicipality)
        );
    }

    [Fact]
    public void centres_are_sorted_by_distance_with_unknown_locations_last()
    {
        var doors = new OpenCentres(centres, now).StatusesByDistanceFrom(PlaceNames.FindByNameOrPostcode("Elverum")[0]);
        Assert.Equal(
            ["sagatun", "midtpunktet", "example", "varres", "bikuben", "nowhere"],
            doors.Select(it => it.Centre.Value)
        );
        Assert.InRange(doors[0].Distance!.Value, 25, 32);
        Assert.Null(doors[^1].Distance);
    }

    [Fact]
    public void the_phone_number_of_the_nearest_open_centre_is_offered_as_an_alternative()
    {
        WeeklyTimes week = new([new([DayOfWeek.Monday], new(8, 0), new(15, 30))], []);
        CentreHours hours = new(week, Visits.WalkIn, Checked: new(2026, 12, 18));
        ImmutableArray<CentreWithHours> all =
        [
            .. centres.Select(it => it.Id.Value == "sagatun" ? it with { Hours = hours } : it),
        ];

        Assert.Equal(
            new(new("sagatun"), "62 50 97 55"),
            new OpenCentres(all, now).StatusesInDisplayOrder.Single(it => it.Centre.Value == "midtpunktet").Instead
        );
        Assert.All(new OpenCentres(all, now.AddHours(9)).StatusesInDisplayOrder, it => Assert.Null(it.Instead));
    }

    private static CentreWithHours Centre(string id, string place, string? region, string? telephone = null) =>
        new(
            new(id),
            new(
                CentreKind.Local,
                id,
                null,
                place,
                region,
                null,
                [],
                [],
                null,
                telephone is null ? null : new(telephone)
            ),
            null
        );
}
