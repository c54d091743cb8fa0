using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;

namespace NetworkBackend.Agendas;

/// <summary>Where an activity is. Pure.</summary>
/// <remarks>
/// If an activity takes place outside a centre's premises, the desk never guesses its town. If staff choose a centre as
/// the venue but enter an address somewhere else, the desk rejects the form. The API accepts both a missing town and a
/// conflicting address, and the organisation that owns the activity then gets a task to correct the location.
/// </remarks>
/// <param name="Shown">What people are told.</param>
/// <param name="Host">The centre whose closings apply.</param>
/// <param name="OnMap">The town in which people find it.</param>
internal sealed record ActivityPlace(OccurrencePlace Shown, CentreWithHours? Host, Place? OnMap)
{
    /// <param name="line">The place as staff wrote it.</param>
    /// <param name="location">Whether that is in a house; null if nobody has said.</param>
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
            (ActivityFormat.Digital, _, _) => new(written with { Venue = null }, Host: null, OnMap: null),
            (_, { Centre: { } centre }, _) => InHouse(written, centre, houses(centre)),
            (_, null, null) when owner is not null => InHouse(written, owner.Id, owner),
            (_, null, not null) => Guessed(Elsewhere(written, owner), owner, organisers.Select(houses).OfType<CentreWithHours>()),
            _ => Elsewhere(written, owner),
        };
    }

    /// <summary>What is missing or contradictory in a place. The house is that of the location.</summary>
    public static PlaceDoubt WarningFor(Location location, string? line, CentreWithHours? house)
    {
        var town = line is null ? null : Premises.Locate(house, town: null, line);
        if (location.Kind == LocationKind.House)
        {
            // Only what the centre has stored of its house can be contradicted.
            var isOtherTown = town is not null && house?.Place is not null && town != house.Place;
            var isComparable = isOtherTown || house?.Address is not null;
            var leadsAway = isComparable && line is not null && Premises.LeadsAway(house!, line);
            return leadsAway ? PlaceDoubt.OutsideHouse : PlaceDoubt.None;
        }

        if (town is not null)
        {
            return PlaceDoubt.None;
        }

        return line is not null && Premises.EndsWithName(line) ? PlaceDoubt.UnknownTown : PlaceDoubt.NoTown;
    }

    private static ActivityPlace InHouse(OccurrencePlace written, OrganisationId centre, CentreWithHours? house)
    {
        var hasAddress = house is not null && Premises.HasAddress(house, written.Venue);
        var shown = written with
        {
            Town = house?.Place?.Name,
            Address = hasAddress ? null : house?.Address,
            IsNamed = hasAddress,
            House = centre,
        };
        return new(shown, house, house?.Place);
    }

    /// <summary>A street without a town is in the owner's town. A place that is not recognised is on no map.</summary>
    private static ActivityPlace Elsewhere(OccurrencePlace written, CentreWithHours? owner)
    {
        var named = written.Venue is null ? null : Premises.Locate(owner, null, written.Venue);
        var hasStreet = written.Venue is not null && Premises.HasStreetBesidesRooms(written.Venue);
        var isLocal = hasStreet && !Premises.EndsWithName(written.Venue!);
        var onMap = isLocal ? named ?? owner?.Place : named;
        return new(written with { Town = onMap?.Name, IsNamed = hasStreet || named is not null }, Host: null, onMap);
    }

    /// <summary>A guess may warn of a closed door. Only a matching street address leads people to the house.</summary>
    private static ActivityPlace Guessed(ActivityPlace place, CentreWithHours? owner, IEnumerable<CentreWithHours> organisers)
    {
        var line = place.Shown.Venue!;
        if (!Premises.HasStreet(line))
        {
            var nearby = organisers.FirstOrDefault(it => Premises.Contain(it, line, place.OnMap));
            return place with { Host = place.Shown.IsNamed ? nearby : owner };
        }

        var host = organisers.FirstOrDefault(it => Premises.HasAddress(it, line, place.OnMap ?? owner?.Place));
        var onMap = place.OnMap ?? host?.Place;
        return new(place.Shown with { Town = onMap?.Name, House = host?.Id }, host, onMap);
    }
}
