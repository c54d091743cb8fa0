using NetworkBackend.Agendas;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Places;

namespace NetworkBackend.Offerings;

/// <summary>Keeps the town and the address of an offering the same as those of the house that it is in. Pure.</summary>
internal static class OfferingPlaces
{
    /// <summary>The place to store. Another address alone takes it out of its house, as programs of earlier releases expect.</summary>
    /// <param name="sent">The place in the request, with the stored location if it has none.</param>
    /// <param name="stored">The stored place; null for a new offering.</param>
    /// <param name="house">The house that it names; null if there is no such centre.</param>
    public static Outcome<OfferingPlace> Settle(OfferingPlace sent, OfferingPlace? stored, CentreWithHours? house)
    {
        var isSameLocation = sent.Location == stored?.Location;
        var isSameAddress = stored is not null && (sent.Town, sent.Address) == (stored.Town, stored.Address);
        if (sent.Location is not { Kind: LocationKind.House })
        {
            return sent.Town is null ? sent with { Location = null } : sent;
        }

        if ((isSameLocation && isSameAddress) || (house is not null && IsIn(house, sent)))
        {
            return sent;
        }

        if (isSameLocation)
        {
            return sent with { Location = null };
        }

        var moved = house is not null && isSameAddress ? In(house, sent) : null;
        return moved?.Town is null ? OfferingRefusals.NotInHouse : moved;
    }

    /// <summary>The place after a centre has moved. Without a location, a matching street address means its house.</summary>
    public static OfferingPlace Follow(OfferingPlace place, CentreWithHours before, CentreWithHours after)
    {
        var isInHouse = place.Location is { } location
            ? location.Centre == before.Id
            : place.Address is not null && IsIn(before, place);
        return isInHouse ? In(after, place) : place;
    }

    /// <summary>A centre that has not said where it is contradicts no address.</summary>
    private static bool IsIn(CentreWithHours house, OfferingPlace place) =>
        place.Town is not null
        && (
            (place.Location is not null && house.Address is null)
            || Premises.Contain(house, place, Premises.Locate(house, place.Town, place.Address))
        );

    /// <summary>An address that people get on contact stays hidden.</summary>
    private static OfferingPlace In(CentreWithHours house, OfferingPlace place) =>
        place with
        {
            Town = new[] { house.Place?.Name, place.Town }.FirstOrDefault(it =>
                it is not null && !PlaceNames.Find(it).IsEmpty
            ),
            Address = place.Address is null ? null : house.Address ?? place.Address,
            Location = Location.At(house.Id),
        };
}
