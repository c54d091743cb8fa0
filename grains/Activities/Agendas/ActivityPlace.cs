using NetworkBackend.Activities;
using NetworkBackend.OpeningHours;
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
    public static ActivityPlace Of(
        ActivityFormat format,
        string? line,
        Location? location,
        ImmutableArray<OrganisationId> organisers,
        Func<OrganisationId, CentreWithHours?> findCentre
    )
    {
        OccurrencePlace writtenPlace = new(
            Town: null,
            line,
            Address: null,
            IsOnline: format != ActivityFormat.Physical
        );
        var owner = findCentre(organisers[0]);
        return (format, location, line) switch
        {
            (ActivityFormat.Digital, _, _) => new(
                writtenPlace with
                {
                    Venue = null,
                },
                VenueCentre: null,
                MapPosition: null
            ),
            (_, { Centre: { } centre }, _) => AtCentre(writtenPlace, centre, findCentre(centre)),
            (_, null, null) when owner is not null => AtCentre(writtenPlace, owner.Id, owner),
            (_, null, not null) => WithGuessedHost(
                AwayFromCentre(writtenPlace, owner),
                owner,
                organisers.Select(findCentre).OfType<CentreWithHours>()
            ),
            _ => AwayFromCentre(writtenPlace, owner),
        };
    }

    /// <summary>What is missing or contradictory in a place. The given centre is that of the location.</summary>
    public static PlaceDoubt PlaceWarningFor(Location location, string? line, CentreWithHours? centre)
    {
        var town = line is null ? null : CentrePremisesMatching.LocateOnMap(centre, town: null, line);
        if (location.Kind == LocationKind.House)
        {
            // Only what the centre has stored about its premises can be contradicted.
            var isOtherTown = town is not null && centre?.Location is not null && town != centre.Location;
            var isComparable = isOtherTown || centre?.Address is not null;
            var leadsAway = isComparable && line is not null && CentrePremisesMatching.NamesOtherPlace(centre!, line);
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

    private static ActivityPlace AtCentre(
        OccurrencePlace writtenPlace,
        OrganisationId centre,
        CentreWithHours? centreWithHours
    )
    {
        var hasAddress =
            centreWithHours is not null
            && CentrePremisesMatching.MatchesCentreAddress(centreWithHours, writtenPlace.Venue);
        var shownPlace = writtenPlace with
        {
            Town = centreWithHours?.Location?.Name,
            Address = hasAddress ? null : centreWithHours?.Address,
            IsNamed = hasAddress,
            House = centre,
        };
        return new(shownPlace, centreWithHours, centreWithHours?.Location);
    }

    /// <summary>A street without a town is in the owner's town. A place that is not recognised is on no map.</summary>
    private static ActivityPlace AwayFromCentre(OccurrencePlace writtenPlace, CentreWithHours? owner)
    {
        var namedPlace = writtenPlace.Venue is null
            ? null
            : CentrePremisesMatching.LocateOnMap(owner, null, writtenPlace.Venue);
        var hasStreet =
            writtenPlace.Venue is not null && CentrePremisesMatching.HasStreetBesidesRooms(writtenPlace.Venue);
        var isLocal = hasStreet && !CentrePremisesMatching.EndsWithPossibleTown(writtenPlace.Venue!);
        var onMap = isLocal ? namedPlace ?? owner?.Location : namedPlace;
        return new(
            writtenPlace with
            {
                Town = onMap?.Name,
                IsNamed = hasStreet || namedPlace is not null,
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
