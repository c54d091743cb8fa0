using NetworkBackend.Agendas;

namespace NetworkBackend.Tests.Agendas;

public class DoubtingAPlace
{
    [Theory]
    [InlineData(null, PlaceDoubt.NoTown)]
    [InlineData("Biblioteket", PlaceDoubt.NoTown)]
    [InlineData("Storgata 5", PlaceDoubt.NoTown)]
    [InlineData("Rådhuset, 2. etasje", PlaceDoubt.NoTown)]
    [InlineData("Kulturhuset, Torggata 100", PlaceDoubt.NoTown)]
    [InlineData("Ved badeplassen", PlaceDoubt.NoTown)]
    [InlineData("Nyhavn 17, København", PlaceDoubt.UnknownTown)]
    [InlineData("Folkets hus, Göteborg", PlaceDoubt.UnknownTown)]
    [InlineData("Biblioteket, Hamar", PlaceDoubt.None)]
    [InlineData("Tynset rådhus", PlaceDoubt.None)]
    [InlineData("Storgata 5, 2408 Elverum", PlaceDoubt.None)]
    [InlineData("biblioteket i hamar", PlaceDoubt.None)]
    public void a_place_outside_the_centre_gets_a_warning_unless_a_known_town_is_named(
        string? line,
        PlaceDoubt doubt
    ) => Assert.Equal(doubt, ActivityPlace.PlaceWarningFor(Location.Elsewhere, line, centre: null));

    [Theory]
    [InlineData("Skoleveien 9, Elverum", PlaceDoubt.OutsideHouse)]
    [InlineData("Skoleveien 9", PlaceDoubt.OutsideHouse)]
    [InlineData("Biblioteket, Gjøvik", PlaceDoubt.OutsideHouse)]
    [InlineData(null, PlaceDoubt.None)]
    [InlineData("Kjøkkenet", PlaceDoubt.None)]
    [InlineData("Studio 2", PlaceDoubt.None)]
    [InlineData("Møterom Oslo", PlaceDoubt.None)]
    [InlineData("Storgt. 12 B, Hamar", PlaceDoubt.None)]
    public void a_place_in_the_centre_gets_a_warning_if_another_address_or_town_is_named(
        string? line,
        PlaceDoubt doubt
    ) => Assert.Equal(doubt, ActivityPlace.PlaceWarningFor(Location.At(Planned.Centre.Id), line, Planned.Centre));
}
