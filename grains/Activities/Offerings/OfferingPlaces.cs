using NetworkBackend.Agendas;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;

namespace NetworkBackend.Offerings;

/// <summary>
/// Keeps the town and the address of an offering the same as those of the centre that it is at. Pure.
/// </summary>
internal static class OfferingPlaces
{
    extension(OfferingPlace place)
    {
        /// <summary>True if it is in a town, and people get its address only when they make contact.</summary>
        public bool IsAddressWithheld => place is { Town: not null, Address: null };
    }

    /// <summary>
    /// The place to store. Another address alone takes it away from its centre's premises, as programs of earlier
    /// releases expect.
    /// </summary>
    /// <param name="sentPlace">The place in the request, with the stored location if it has none.</param>
    /// <param name="storedPlace">The stored place; null for a new offering.</param>
    /// <param name="centre">The centre whose premises it names; null if there is no such centre.</param>
    public static Outcome<OfferingPlace> ResolvePlaceToStore(
        OfferingPlace sentPlace,
        OfferingPlace? storedPlace,
        CentreWithHours? centre
    )
    {
        var isSameLocation = sentPlace.Location == storedPlace?.Location;
        var isSameAddress =
            storedPlace is not null && (sentPlace.Town, sentPlace.Address) == (storedPlace.Town, storedPlace.Address);
        if (sentPlace.Location is not { Kind: LocationKind.House })
        {
            return sentPlace.Town is null ? sentPlace with { Location = null } : sentPlace;
        }

        if ((isSameLocation && isSameAddress) || (centre is not null && IsAtCentre(centre, sentPlace)))
        {
            return sentPlace;
        }

        if (isSameLocation)
        {
            return sentPlace with { Location = null };
        }

        var moved = centre is not null && isSameAddress ? WithCentreAddress(centre, sentPlace) : null;
        return moved?.Town is null ? OfferingRefusals.NotInHouse : moved;
    }

    /// <summary>The facts after a change of a centre; null if that does not move the offering.</summary>
    public static OfferingFacts? AfterVenueChange(this OfferingFacts facts, WatchedChange change)
    {
        if (change is not { Before: { } before, After: { } after })
        {
            return null;
        }

        var place = FollowCentreMove(facts.Place, before.AsCentreWithHours(), after.AsCentreWithHours());
        return place == facts.Place ? null : facts with { Place = place };
    }

    /// <summary>
    /// The place after a centre has moved. Without a location, a matching street address means its premises.
    /// </summary>
    public static OfferingPlace FollowCentreMove(OfferingPlace place, CentreWithHours before, CentreWithHours after)
    {
        var isInHouse = place.Location is { } location
            ? location.Centre == before.Id
            : place.Address is not null && IsAtCentre(before, place);
        return isInHouse ? WithCentreAddress(after, place) : place;
    }

    /// <summary>A centre that has not said where it is contradicts no address.</summary>
    private static bool IsAtCentre(CentreWithHours centre, OfferingPlace place) =>
        place.Town is not null
        && (
            (place.Location is not null && centre.Address is null)
            || CentrePremisesMatching.IsAtCentre(
                centre,
                place,
                CentrePremisesMatching.LocateOnMap(centre, place.Town, place.Address)
            )
        );

    /// <summary>An address that people get on contact stays hidden.</summary>
    private static OfferingPlace WithCentreAddress(CentreWithHours centre, OfferingPlace place) =>
        place with
        {
            Town = new[] { centre.Location?.Name, place.Town }.FirstOrDefault(it =>
                it is not null && !PlaceNames.FindByNameOrPostcode(it).IsEmpty
            ),
            Address = place.Address is null ? null : centre.Address ?? place.Address,
            Location = Location.At(centre.Id),
        };
}
