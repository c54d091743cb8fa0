using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using static NetworkBackend.Tests.Agendas.Planned;

namespace NetworkBackend.Tests.Agendas;

public class SayingWhereAndWho
{
    [Theory]
    [
        InlineData("Stortinget"),
        InlineData("Nidaros DPS"),
        InlineData("Thon Hotell"),
        InlineData("Biblioteket"),
        InlineData("København")
    ]
    [InlineData("Stortinget, høringssal 1"), InlineData("Scandic, Auditorium 2"), InlineData("Grupperom 3")]
    public void an_unrecognised_place_has_no_town_or_address_until_staff_choose_the_centre(string place)
    {
        var unclear = Course.Profile with { Place = place };

        Assert.True(Day(unclear).Place is { Town: null, Address: null, House: null, IsNamed: false });
        Assert.Equal(Centre.Address, Day(unclear with { Location = Location.At(Centre.Id) }).Place.Address);
    }

    [Theory]
    [InlineData("Nyhavn 17, København", null), InlineData("Drottninggatan 5, 111 51 Stockholm", null)]
    [
        InlineData("Skoleveien 9", "Hamar"),
        InlineData("Skoleveien 9, 2. etasje", "Hamar"),
        InlineData("Storgata 12 B, Peisestua", "Hamar")
    ]
    public void a_street_gets_the_owners_town_unless_the_text_may_name_another_town(string place, string? town) =>
        Assert.Equal(town, Day(Course.Profile with { Place = place }).Place.Town);

    [Fact]
    public void a_closing_does_not_affect_an_activity_held_elsewhere()
    {
        var away = Course with { Profile = Course.Profile with { Place = "Hamar", Location = Location.Elsewhere } };

        Assert.Equal(
            OccurrenceState.On,
            Listed(new(Tuesday, Tuesday), Centre.With(new(Tuesday, null, [])), [], away).Single().State
        );
    }

    [Theory]
    [InlineData(null, null, WayToJoin.NotOpen), InlineData(OfferingAccess.WalkIn, null, WayToJoin.WalkIn)]
    [
        InlineData(OfferingAccess.Referral, null, WayToJoin.Referral),
        InlineData(null, "https://kurs.example", WayToJoin.SignUp)
    ]
    public void an_activity_is_shown_as_drop_in_only_if_staff_chose_drop_in(
        OfferingAccess? access,
        string? url,
        WayToJoin way
    ) => Assert.Equal(way, Day(Course.Profile with { Access = access, SignUpUrl = url }).Way);

    [Theory]
    [
        InlineData("Storgt. 12 B", false, "Nyveien 5, 2408 Elverum", "Elverum"),
        InlineData("Parkgata 1", false, "Parkgata 1", "Hamar")
    ]
    [InlineData(null, true, null, "Elverum"), InlineData(null, false, null, "Hamar")]
    public void an_offering_on_the_premises_moves_with_the_centre_and_a_hidden_address_stays_hidden(
        string? address,
        bool isInHouse,
        string? then,
        string town
    )
    {
        OfferingPlace place = new("Hamar", null, address, [], isInHouse ? Location.At(Centre.Id) : null);
        var moved = new WatchedFacts(
            Centre.Id,
            null,
            "Elverum",
            "Innlandet",
            "Nyveien 5, 2408 Elverum"
        ).AsCentreWithHours();

        var followed = OfferingPlaces.FollowCentreMove(place, Centre, moved);

        Assert.Equal((then, town), (followed.Address, followed.Town));
    }

    [Fact]
    public void a_new_address_moves_an_offering_off_the_centres_premises()
    {
        OfferingPlace storedPlace = new("Hamar", null, Centre.Address, [], Location.At(Centre.Id));
        var sentPlace = storedPlace with { Address = "Parkgata 1" };

        Assert.Equal(
            sentPlace with
            {
                Location = null,
            },
            OfferingPlaces.ResolvePlaceToStore(sentPlace, storedPlace, Centre).Value
        );
        Assert.Equal(
            "offering.not_in_house",
            OfferingPlaces.ResolvePlaceToStore(sentPlace, storedPlace: null, Centre).Refusal?.Code
        );
    }

    [Fact]
    public void a_paused_offering_keeps_its_dropped_date_until_published_again()
    {
        var published = Offering.None.With([
            new OfferingWritten(Centre.Id, Cafe.Facts, Now),
            new OfferingMoved(OfferingState.Published, Now),
        ]);
        var paused = published.With(new OfferingMoved(OfferingState.Paused, Now));

        Assert.Equal(At(Tuesday, 11), Assert.Single(paused.Dropped).Starts);
        Assert.Empty(paused.With(new OfferingMoved(OfferingState.Published, Now)).Dropped);
    }

    private static Occurrence Day(ActivityProfile profile) =>
        Listed(new(Tuesday, Tuesday), Centre, [], Course with { Profile = profile }).Single();
}
