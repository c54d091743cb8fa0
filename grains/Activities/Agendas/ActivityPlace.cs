using NetworkBackend.Activities;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;

namespace NetworkBackend.Agendas;

/// <summary>Where an activity is. Pure.</summary>
/// <remarks>
/// If an activity takes place outside a centre's premises, the desk never guesses its town. If staff choose a centre as
/// the venue but enter an address somewhere else, the desk rejects the form. The API accepts both a missing town and a
/// conflicting address, and the organisation that owns the activity then gets a task to correct the location.
/// </remarks>
/// <param name="Displayed">The place that is shown to people.</param>
/// <param name="VenueCentre">The centre whose closings apply.</param>
/// <param name="MapPosition">The town in which people find it.</param>
internal sealed record ActivityPlace(OccurrencePlace Displayed, CentreWithHours? VenueCentre, Place? MapPosition)
{
    /// <param name="line">The place as staff wrote it.</param>
    /// <param name="location">Whether that is on a centre's premises; null if nobody has said.</param>
    /// <param name="organisers">The organisers, the owner first.</param>
    /// <param name="houses">Finds a centre.</param>
    public static ActivityPlace Of(
        ActivityFormat format,
        string? line,
        Location? location,
        ImmutableArray<OrganisationId> organisers,
        Func<OrganisationId, CentreWithHours?> houses
    )
    {
        OccurrencePlace written = new(Town: null, line, Address: null, IsOnline: format != ActivityFormat.Physical);
        var owner = houses(organisers[0]);
        return (format, location, line) switch
        {
            (ActivityFormat.Digital, _, _) => new(written with { Venue = null }, VenueCentre: null, MapPosition: null),
            (_, { Centre: { } centre }, _) => AtCentre(written, centre, houses(centre)),
            (_, null, null) when owner is not null => AtCentre(written, owner.Id, owner),
            (_, null, not null) => WithGuessedHost(
                AwayFromCentre(written, owner),
                owner,
                organisers.Select(houses).OfType<CentreWithHours>()
            ),
            _ => AwayFromCentre(written, owner),
        };
    }

    /// <summary>What is missing or contradictory in a place. The given centre is that of the location.</summary>
    public static PlaceDoubt PlaceWarningFor(Location location, string? line, CentreWithHours? house)
    {
        var town = line is null ? null : CentrePremisesMatching.LocateOnMap(house, town: null, line);
        if (location.Kind == LocationKind.House)
        {
            // Only what the centre has stored about its premises can be contradicted.
            var isOtherTown = town is not null && house?.Location is not null && town != house.Location;
            var isComparable = isOtherTown || house?.Address is not null;
            var leadsAway = isComparable && line is not null && CentrePremisesMatching.NamesOtherPlace(house!, line);
            return leadsAway ? PlaceDoubt.OutsideHouse : PlaceDoubt.None;
        }

        if (town is not null)
        {
            return PlaceDoubt.None;
        }

        return line is not null && CentrePremisesMatching.EndsWithPossibleTown(line)
            ? PlaceDoubt.UnknownTown
            : PlaceDoubt.NoTown;
    }

    private static ActivityPlace AtCentre(OccurrencePlace written, OrganisationId centre, CentreWithHours? house)
    {
        var hasAddress = house is not null && CentrePremisesMatching.MatchesCentreAddress(house, written.Venue);
        var shown = written with
        {
            Town = house?.Location?.Name,
            Address = hasAddress ? null : house?.Address,
            IsNamed = hasAddress,
            House = centre,
        };
        return new(shown, house, house?.Location);
    }

    /// <summary>A street without a town is in the owner's town. A place that is not recognised is on no map.</summary>
    private static ActivityPlace AwayFromCentre(OccurrencePlace written, CentreWithHours? owner)
    {
        var named = written.Venue is null ? null : CentrePremisesMatching.LocateOnMap(owner, null, written.Venue);
        var hasStreet = written.Venue is not null && CentrePremisesMatching.HasStreetBesidesRooms(written.Venue);
        var isLocal = hasStreet && !CentrePremisesMatching.EndsWithPossibleTown(written.Venue!);
        var onMap = isLocal ? named ?? owner?.Location : named;
        return new(
            written with
            {
                Town = onMap?.Name,
                IsNamed = hasStreet || named is not null,
            },
            VenueCentre: null,
            onMap
        );
    }

    /// <summary>
    /// A guess may warn of a closed centre. Only a matching street address leads people to its premises.
    /// </summary>
    private static ActivityPlace WithGuessedHost(
        ActivityPlace place,
        CentreWithHours? owner,
        IEnumerable<CentreWithHours> organisers
    )
    {
        var line = place.Displayed.Venue!;
        if (!CentrePremisesMatching.ContainsStreetAndNumber(line))
        {
            var nearby = organisers.FirstOrDefault(it =>
                CentrePremisesMatching.IsAtCentre(it, line, place.MapPosition)
            );
            return place with { VenueCentre = place.Displayed.IsNamed ? nearby : owner };
        }

        var host = organisers.FirstOrDefault(it =>
            CentrePremisesMatching.MatchesCentreAddress(it, line, place.MapPosition ?? owner?.Location)
        );
        var onMap = place.MapPosition ?? host?.Location;
        return new(place.Displayed with { Town = onMap?.Name, House = host?.Id }, host, onMap);
    }
}
