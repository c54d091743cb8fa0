using NetworkBackend.Places;

namespace NetworkBackend.Tests.Selections;

public sealed class SelectingAnArea
{
    [Theory]
    [InlineData("Oslo", "Oslo", "")]
    [InlineData("hamr", "Hamar", "")]
    [InlineData("Os, Innlandet", "Os", "")]
    [InlineData("Sandvika, Bærum", "Sandvika", "")]
    [InlineData("Storgata 1, 2406 Elverum", "Elverum", "")]
    [InlineData("Berg, Trondheim", "Trondheim", "")]
    [InlineData("Berg, Trondheim, Norge", "Trondheim", "")]
    [InlineData("Lund, Kristiansand, Norway", "Kristiansand", "")]
    [InlineData("berg,trondheim", "Trondheim", "")]
    [InlineData("Lund, Kristiansand", "Kristiansand", "")]
    [InlineData("Nes, Bergen", "Bergen", "")]
    [InlineData("Dale, Sandnes", "Sandnes", "")]
    [InlineData("Vik, Grimstad", "Grimstad", "")]
    [InlineData("Tynset, Trondheim", "Tynset Trondheim", "")]
    [InlineData("Røros, Hamar", "Røros Hamar", "")]
    [InlineData("Lofoten", "Svolvær", "")]
    [InlineData("Trondheim,Namsos", "Trondheim Namsos", "")]
    [InlineData("Trondheim, Namsoss,", "Trondheim Namsos", "")]
    [InlineData("Bodø, Narvik kommune, Mo i Rana", "Bodø Narvik Mo i Rana", "")]
    [InlineData("Os, Innlandet, Bergen", "Os Bergen", "")]
    [InlineData("Trondheim og Namsos", "Trondheim Namsos", "")]
    [InlineData("Trondheim;Namsos", "Trondheim Namsos", "")]
    [InlineData("Bodø, Narvik og Alta", "Bodø Narvik Alta", "")]
    [InlineData("Trondheim, Xyzzyq, Namsos", "Trondheim Namsos", "")]
    [InlineData("Hamar, Lofoten", "Hamar Svolvær", "")]
    [InlineData("Våler kommune, Bergen", "Våler Bergen", "")]
    [InlineData("Nordland og Troms", "", "Nordland Troms")]
    [InlineData("Møre og Romsdal, Vestland", "", "Møre og Romsdal Vestland")]
    [InlineData("2317,7800", "Hamar Namsos", "")]
    [InlineData("Bergen, Trøndelag", "Bergen", "Trøndelag")]
    [InlineData("trondelag fylke", "", "Trøndelag")]
    [InlineData("Trøndlag", "", "Trøndelag")]
    [InlineData("Møre og Romsdal", "", "Møre og Romsdal")]
    [InlineData("Troms,Finnmark", "", "Troms Finnmark")]
    [InlineData("Hedmark", "", "Innlandet")]
    [InlineData("Nord-Norge", "", "Troms Nordland Finnmark")]
    public void an_area_text_resolves_to_its_towns_and_counties_with_guessing_as_a_last_resort(
        string text,
        string places,
        string counties
    )
    {
        var area = SelectedArea.FromText(text)!;
        Assert.Equal(
            (places, counties),
            (string.Join(' ', area.AroundPlaces.Select(it => it.Place.Name)), string.Join(' ', area.InCounties))
        );
    }

    [Theory]
    [InlineData("Hamar, Gjøvik", true)]
    [InlineData("Hamar, Xyzzyq", true)]
    [InlineData("Hamar, Bergen", false)]
    [InlineData("Os, Innlandet", false)]
    [InlineData("Evje og Hornnes", false)]
    public void a_redundant_or_unknown_name_in_an_area_is_detected(string text, bool hasFewer) =>
        Assert.Equal(hasFewer, SelectedArea.FromText(text)!.OmitsNamesListedIn(text));

    [Fact]
    public void every_place_has_a_county_and_every_county_has_a_place() =>
        Assert.Equal(
            Counties.All.Order(),
            PlaceList.Instance.Places.Select(PlaceList.Instance.CountyOf).Distinct().Order()
        );

    [Fact]
    public void every_county_name_except_oslo_selects_that_county() =>
        Assert.All(Counties.All.Remove("Oslo"), it =>
            Assert.Equal(it, Assert.Single(SelectedArea.FromText(it)!.InCounties))
        );
}
