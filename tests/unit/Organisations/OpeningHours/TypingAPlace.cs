using NetworkBackend.OpeningHours;
using NetworkBackend.Places;

namespace NetworkBackend.Tests.OpeningHours;

/// <summary>What <see cref="PlaceLocator.FindSoughtPlace"/> makes of a visitor's text.</summary>
public class TypingAPlace
{
    [Theory]
    [InlineData(
        "Oslo",
        "Oslo S",
        "oslo øst",
        "oslo ost",
        "Oslo sentrum",
        "Osloområdet",
        "Oslo og omegn",
        "OSLO!",
        "«Oslo»",
        "Oslo, Norge",
        "Oslo 🙂"
    )]
    [InlineData(
        "Hamar",
        "N-2317",
        "NO-2317 Hamar",
        "2317Hamar",
        "Hamar2317",
        "Hamar, 2317",
        "postnr. 2317",
        "2317.",
        "2300 Hamar",
        "Hamar.",
        "Ha\u00admar"
    )]
    [InlineData(
        "Hamar",
        "i nærheten av Hamar",
        "i nærleiken av Hamar?",
        "jeg bor i Hamar",
        "nord for Hamar",
        "Hamar stasjon",
        "hamar\u00a0kommune"
    )]
    [InlineData(
        "Hamar",
        "Storgata 1, 2317 Hamar",
        "Storgata 1 Hamar",
        "Storgata 47A 2317",
        "Postboks 4010, 2306 Hamar",
        "Oslo gate 3, Hamar, Norge"
    )]
    [InlineData(
        "St. Hanshaugen",
        "St. Hanshaugen",
        "St.Hanshaugen",
        "st hanshaugen",
        "Sankt Hanshaugen",
        "bydel St. Hanshaugen",
        "St. Hanshaugen, Oslo"
    )]
    [InlineData(
        "Grünerløkka",
        "Grünerløkka",
        "grunerløkka",
        "grunerlokka",
        "Gru\u0308nerløkka",
        "på Grünerløkka i Oslo"
    )]
    [InlineData("Mo i Rana", "Mo i Rana", "moirana", "bor i Mo i Rana", "Mo, Nordland", "8622 Mo")]
    [InlineData("Ålesund", "A\u030alesund", "AALESUND")]
    [InlineData("Sør-Varanger", "sør varanger", "Sørvaranger", "Sør–Varanger", "sor-varanger kommune")]
    [InlineData("Kárášjohka", "Ka\u0301ra\u0301s\u030cjohka", "kárásjohka", "Kárášjohka - Karasjok")]
    [InlineData("Guovdageaidnu", "Guovdageaidnu Kautokeino", "Guovdageainnu/Guovdageaidnu")]
    [InlineData("Kristiansand", "Kr.sand", "kristiansand sentrum")]
    [InlineData("Ås", "Aas", "As")]
    [InlineData("Time", "time", "Time kommune", "bor i Time")]
    [InlineData(
        "Våler, Innlandet",
        "Våler, Innlandet",
        "våler hedmark",
        "Våler i Innlandet",
        "2436 Våler",
        "Våler 2436"
    )]
    [InlineData("Os, Vestland", "Os i Hordaland", "5200 Os")]
    [InlineData("Bø, Nordland", "8469 Bø", "Bø (Nord-Norge)")]
    [InlineData("Frogner, Oslo", "Frogner, Oslo", "0266 Frogner")]
    [InlineData("Frogner, Akershus", "2016 Frogner", "Frogner i Lillestrøm", "2016")]
    public void an_unambiguous_text_finds_one_place_without_guessing(string name, params string[] texts) =>
        Assert.All(texts, text =>
        {
            var sought = PlaceLocator.FindSoughtPlace(text);
            Assert.Equal((name, false, 0), (sought?.Name, sought?.IsGuess, sought?.OtherCandidates.Length));
        });

    [Theory]
    [InlineData("Alna", "Oslo")]
    [InlineData("Nordstrand", "Oslo")]
    [InlineData("Tøyen", "Oslo")]
    [InlineData("Årstad", "Bergen")]
    [InlineData("Åsane", "Bergen")]
    [InlineData("Madla", "Stavanger")]
    [InlineData("Lerkendal", "Trondheim")]
    [
        InlineData("Sotra", "Bergen"),
        InlineData("Lade", "Trondheim"),
        InlineData("Løkka", "Oslo"),
        InlineData("Fr.stad", "Fredrikstad")
    ]
    [InlineData("T-heim", "Trondheim"), InlineData("Værnes", "Stjørdal"), InlineData("Flesland", "Bergen")]
    [InlineData("Lenvik", "Finnsnes")]
    [InlineData("Skedsmo", "Lillestrøm")]
    [InlineData("Orkdal", "Orkanger")]
    [InlineData("Berg", "Skaland")]
    [InlineData("Sund", "Straume")]
    [InlineData("Nes i Hallingdal", "Gol")]
    [InlineData("Romsa", "Tromsø")]
    [InlineData("cahcesuolu", "Vadsø")]
    [InlineData("2415", "Elverum")]
    [InlineData("2428", "Trysil")]
    [InlineData("8680", "Trofors")]
    [InlineData("8630", "Mo i Rana")]
    [InlineData("6470", "Eidsvåg i Romsdal")]
    [InlineData("9174", "Longyearbyen")]
    [InlineData("8099", "Olonkinbyen")]
    public void districts_former_municipalities_and_small_post_towns_are_found(string typed, string neighbour)
    {
        var sought = PlaceLocator.FindSoughtPlace(typed)!;
        Assert.False(sought.IsGuess);
        Assert.InRange(sought.Place.DistanceTo(PlaceNames.FindByNameOrPostcode(neighbour)[0]), 0, 25);
    }

    [Theory]
    [InlineData("Mo", "Mo i Rana, Nordland", "Mo, Vestland")]
    [InlineData("Frogner", "Frogner, Oslo", "Frogner, Akershus")]
    [InlineData("Halsa", "Halsa, Nordland", "Halsa, Trøndelag")]
    public void an_ambiguous_name_gives_one_place_and_offers_the_other(string typed, string first, string other)
    {
        var sought = PlaceLocator.FindSoughtPlace(typed)!;
        Assert.Equal((first, other, false), (sought.Name, Assert.Single(sought.OtherCandidates), sought.IsGuess));
    }

    [Theory]
    [InlineData("Elverum", "elvrum", "bor i Elvrum", "2406 Elvrum", "2400")]
    [InlineData(
        "Hamar",
        "2300",
        "bor i 2317",
        "3217 Hamar",
        "Hamar, Nordland",
        "Hamar kulturhus",
        "selvmord Hamar",
        "selvmord, Hamar",
        "Hamar nå"
    )]
    [InlineData("Drammen", "3000", "Fjell, Drammen", "Grønland Drammen")]
    [InlineData("Trondheim", "Trondh", "Berg, Trondheim")]
    [InlineData("Mo i Rana", "Mo i Ranna")]
    [InlineData("Tynset", "yoga tynset")]
    [InlineData("Ski", "gå på ski")]
    [InlineData("Oslo", "Oslo 3")]
    [InlineData("Veidnes", "9717 Veidnesklubben")]
    [InlineData("Svolvær", "Å i Lofoten")]
    public void a_guessed_place_is_marked_as_a_guess(string name, params string[] texts) => Assert.All(texts, text =>
        {
            var sought = PlaceLocator.FindSoughtPlace(text);
            Assert.Equal((name, true, false), (sought?.Place.Name, sought?.IsGuess, sought?.IsArea));
        });

    [Theory]
    [InlineData("Innlandet", "Hamar")]
    [InlineData("Oppland", "Lillehammer")]
    [InlineData("Troms fylke", "Tromsø")]
    [InlineData("more og romsdal", "Ålesund")]
    [InlineData("bor i Nord-Norge", "Tromsø")]
    [InlineData("Lofoten", "Svolvær")]
    public void a_county_gives_several_towns_marked_as_an_area_guess(string typed, string name)
    {
        var sought = PlaceLocator.FindSoughtPlace(typed)!;
        Assert.Equal((name, true, true), (sought.Name, sought.IsGuess, sought.IsArea));
        Assert.NotEmpty(sought.OtherCandidates);
    }

    [Theory]
    [
        InlineData("lade", "rade", null),
        InlineData("theim", "aheim", null),
        InlineData("jovik", "gjovik", 1),
        InlineData("hamr", "hamar", 1)
    ]
    [InlineData("cristiansand", "kristiansand", 1)]
    public void a_spelling_guess_never_replaces_the_first_letter_of_a_short_name(
        string typed,
        string name,
        int? wrong
    ) => Assert.Equal(wrong, NearSpellings.EditDistanceIfClose(typed, name));

    [Fact]
    public void a_text_without_a_place_finds_nothing() =>
        Assert.All(
            [
                "",
                " , ",
                "sentrum",
                "hjelp nå",
                "Storgata 12",
                "konferanse 2026",
                "6250 9755",
                "113",
                "0000",
                "\u030a",
                "\ud83d",
                new string('a', 5000),
            ],
            (string text) => Assert.Null(PlaceLocator.FindSoughtPlace(text))
        );

    [Fact]
    public void every_place_is_found_again_by_its_full_and_displayed_name() =>
        Assert.All(PlaceList.Instance.Places, place =>
        {
            var sought = PlaceLocator.FindSoughtPlace(place.FullName)!;
            Assert.False(sought.IsGuess);
            Assert.InRange(sought.Place.DistanceTo(place), 0, 30);
            Assert.Equal(sought.Place, PlaceLocator.FindSoughtPlace(sought.Name)!.Place);
        });

    [Theory]
    [InlineData(false, 60, 500)]
    [InlineData(true, 61, 500)]
    [InlineData(true, 61, null)]
    [InlineData(false, null, null)]
    public void a_place_is_far_if_the_nearest_centre_is_more_than_60_km_away(bool isFar, int? first, int? second) =>
        Assert.Equal(
            isFar,
            PlaceLocator.FindSoughtPlace("Alta")!.ToNearestCentresResult([DoorAt(first), DoorAt(second)]).IsFar
        );

    [Fact]
    public void a_nearby_centre_without_visits_does_not_count_as_near() =>
        Assert.True(
            PlaceLocator
                .FindSoughtPlace("Alta")!
                .ToNearestCentresResult([DoorAt(0) with { State = DoorState.NoVisits }, DoorAt(300)])
                .IsFar
        );

    private static OpeningStatus DoorAt(int? kilometres) =>
        new(
            new("kbt"),
            DoorState.Open,
            Opening: null,
            Next: null,
            ChangesAt: default,
            Town: null,
            Address: null,
            Telephone: null,
            kilometres,
            Instead: null
        );
}
