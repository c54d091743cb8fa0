using NetworkBackend.Agendas;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;

namespace NetworkBackend.Offerings;

/// <summary>
/// Keeps the town and the address of an offering the same as those of the centre that it is at. Pure.
/// </summary>
internal static class OfferingPlaces
{
    /// <summary>
    /// The place to store. Another address alone takes it away from its centre's premises, as programs of earlier
    /// releases expect.
    /// </summary>
    /// <param name="sent">The place in the request, with the stored location if it has none.</param>
    /// <param name="stored">The stored place; null for a new offering.</param>
    /// <param name="house">The centre whose premises it names; null if there is no such centre.</param>
    public static Outcome<OfferingPlace> ResolvePlaceToStore(
        OfferingPlace sent,
        OfferingPlace? stored,
        CentreWithHours? house
    )
    {
        var isSameLocation = sent.Location == stored?.Location;
        var isSameAddress = stored is not null && (sent.Town, sent.Address) == (stored.Town, stored.Address);
        if (sent.Location is not { Kind: LocationKind.House })
        {
            return sent.Town is null ? sent with { Location = null } : sent;
        }

        if ((isSameLocation && isSameAddress) || (house is not null && IsAtCentre(house, sent)))
        {
            return sent;
        }

        if (isSameLocation)
        {
            return sent with { Location = null };
        }

        var moved = house is not null && isSameAddress ? WithCentreAddress(house, sent) : null;
        return moved?.Town is null ? OfferingRefusals.NotInHouse : moved;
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
    private static bool IsAtCentre(CentreWithHours house, OfferingPlace place) =>
        place.Town is not null
        && (
            (place.Location is not null && house.Address is null)
            || CentrePremisesMatching.IsAtCentre(
                house,
                place,
                CentrePremisesMatching.LocateOnMap(house, place.Town, place.Address)
            )
        );

    /// <summary>An address that people get on contact stays hidden.</summary>
    private static OfferingPlace WithCentreAddress(CentreWithHours house, OfferingPlace place) =>
        place with
        {
            Town = new[] { house.Location?.Name, place.Town }.FirstOrDefault(it =>
                it is not null && !PlaceNames.FindByNameOrPostcode(it).IsEmpty
            ),
            Address = place.Address is null ? null : house.Address ?? place.Address,
            Location = Location.At(house.Id),
        };
}
