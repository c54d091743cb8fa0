using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Tests.OpeningHours;

/// <summary>
/// What <see cref="PlaceLocator.Locate"/> makes of the town and the address of a centre, an offering or an activity.
/// </summary>
public class PlacingACentre
{
    [Theory]
    [InlineData("Bø", "Prøvegata 1, 8469 Bø i Vesterålen", "Bø, Nordland")]
    [InlineData("Bø", "Prøvegata 1, 8475 Straumsjøen", "Bø, Nordland")]
    [InlineData("Våler", "Prøvegata 1, 2436 Våler i Solør", "Våler, Innlandet")]
    [InlineData("Os", "Prøvegata 1 2550", "Os, Innlandet")]
    [InlineData("Herøy", "Postboks 6090, N-8850 Herøy", "Herøy, Nordland")]
    [InlineData("Nes", "3540 Nesbyen", "Nes, Buskerud")]
    [InlineData("Eide", "Eidevegen 1, 4885 Grimstad", "Grimstad, Agder")]
    public void the_postcode_decides_between_places_with_the_same_name(string town, string address, string place) =>
        Assert.Equal(place, PlaceLocator.Locate(town, address, region: "Vestland")?.FullName);

    [Theory]
    [InlineData("Våler", "Innlandet", "Innlandet")]
    [InlineData("Våler", "hedmark", "Innlandet")]
    [InlineData("Bø", "Nord-Norge", "Nordland")]
    [InlineData("Bø", "Bø, Nordland", "Nordland")]
    [InlineData("Bø", "Sortland", "Nordland")]
    [InlineData("Bø", "Hele landet", "Telemark")]
    public void the_region_decides_between_places_when_there_is_no_postcode(
        string town,
        string region,
        string county
    ) => Assert.Equal(county, PlaceLocator.Locate(town, "Storgata 1", region)?.CountyOrMunicipality);

    [Theory]
    [InlineData("Elverum", "Storgata 1, 2317 Hamar")]
    [InlineData("Tromsø", "Storgata 1, 2317 Hamar")]
    [InlineData("Grue", "Storgata 1, 2260 Kirkenær")]
    [InlineData("Tynset", "Granli")]
    public void an_unambiguous_town_is_kept_whatever_the_address(string town, string address) =>
        Assert.Equal(town, PlaceLocator.Locate(town, address, region: null)?.Name);

    [Theory]
    [InlineData(
        "Hamar",
        "Storstua, Storgata 1, 2317 Hamar",
        "Hamar kulturhus",
        "Scandic Hamar",
        "Storstua, Hamar",
        "Hamar rådhus, rom 3012"
    )]
    [InlineData(
        "Hamar",
        "Hamar kulturhus, møterom Oslo",
        "Storgata 1, 2317 Hamar, 2. etasje",
        "Storgata 1, Hamar, kjeller",
        "Granli, Storgata 1, 2317 Hammar"
    )]
    [InlineData(
        "Hamar",
        "Oslo gate 3, Hamar",
        "Hamar 2026",
        "Biblioteket i Hamar",
        "Hamar kulturhus (Bergen-salen)",
        "Hamar kulturhus, 2026"
    )]
    [InlineData("Tynset", "Tynset", "Tynset rådhus", "Storgata 1 Tynset")]
    [InlineData("Ski", "Ski bibliotek", "Storgata 1, Ski", "1400 Ski")]
    public void the_town_is_found_in_an_address_line(string town, params string[] lines) =>
        Assert.All(lines, line => Assert.Equal(town, PlaceLocator.Locate(town: null, line, region: null)?.Name));

    [Fact]
    public void a_street_or_room_name_is_not_mistaken_for_a_town() =>
        Assert.All(
            [
                "Storgata 12",
                "Oslo gate 3",
                "Bergensgata 5",
                "Sandvika 12",
                "Møterom Oslo",
                "Møterom: Bergen",
                "Trondheim-salen",
                "Kjeller",
                "Stranda",
                "Villa Granli",
                "Storgata 1, kjeller",
                "Rom 2317",
                "Landsmøtet 2026",
                "Landsmøtet, 2026",
                "Zoom",
                "Hos oss",
                "Innlandet",
                "Hammar",
            ],
            (string line) => Assert.Null(PlaceLocator.Locate(town: null, line, region: null))
        );

    [Theory]
    [InlineData(null, "Storgata 12", TaskTypes.PlaceUnknown)]
    [InlineData("Agder", null, TaskTypes.PlaceUnknown)]
    [InlineData("Våler", "Storgata 12", TaskTypes.PlaceAmbiguous)]
    [InlineData("Våler", "Storgata 12, 2436 Våler", null)]
    [InlineData("Hamar", "Storgata 12", null)]
    [InlineData(null, null, null)]
    public void staff_get_a_task_when_the_centres_location_is_unclear(string? town, string? address, string? task) =>
        Assert.Equal(
            task,
            PlaceTasks.MissingPostcodeTasks(Profile(town, address), hours: null).SingleOrDefault()?.Type
        );

    [Fact]
    public void a_centre_without_visits_gets_no_location_task() =>
        Assert.Empty(
            PlaceTasks.MissingPostcodeTasks(Profile(town: null, "Postboks 12"), new(new([], []), Visits.NoVisits))
        );

    private static CentreProfile Profile(string? town, string? address) =>
        new(
            CentreKind.Local,
            "Huset",
            Summary: null,
            town,
            Region: null,
            Site: null,
            Departments: [],
            Values: [],
            Board: null,
            new(Address: address)
        );
}
