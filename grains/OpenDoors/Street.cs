using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.OpenDoors.Places;

namespace NetworkBackend.OpenDoors;

/// <summary>A centre with what it says about its door.</summary>
/// <param name="Id">The centre.</param>
/// <param name="Profile">Its profile.</param>
/// <param name="Hours">Its opening hours; null if nobody has written them.</param>
internal sealed record House(OrganisationId Id, CentreProfile Profile, CentreHours? Hours)
{
    public string? Telephone => Hours?.Telephone ?? Profile.Contact?.Telephone;

    public string? Address => Hours?.Address ?? Profile.Contact?.Address;

    /// <summary>Where it is: the post town of its address, or its town. Null if neither is known.</summary>
    public Place? Place { get; } = Whereabouts.Of(Profile.Place, Hours?.Address ?? Profile.Contact?.Address, Profile.Region);

    /// <summary>The distance in kilometres. Without it, a centre of the same region counts as near.</summary>
    public double DistanceTo(House other) =>
        Place is { } here && other.Place is { } there ? here.DistanceTo(there) : Profile.Region == other.Profile.Region ? 0 : double.MaxValue;
}

/// <summary>All centres' doors: which are open, and which are near. Pure.</summary>
internal static class Street
{
    /// <summary>The order in which people want to see them: where they can go now, then later, then whom they can ring.</summary>
    private static readonly ImmutableArray<DoorState> order = [
        DoorState.Open, DoorState.OpensLater, DoorState.RingFirst, DoorState.HasClosed, DoorState.ClosedToday, DoorState.NoVisits];

    private static readonly StringComparer byName = StringComparer.Create(CultureInfo.GetCultureInfo("nb-NO"), ignoreCase: true);

    /// <summary>All doors, open ones first, and last those that say "ring first" and have no number.</summary>
    public static ImmutableArray<Door> Now(ImmutableArray<House> houses, DateTimeOffset now) =>
    [
        .. houses.OrderBy(it => it.Profile.Name, byName).Select(it => DoorOf(it, houses, now))
            .OrderBy(it => it.State == DoorState.RingFirst && it.Telephone is null).ThenBy(it => order.IndexOf(it.State)),
    ];

    /// <summary>All doors from a place, nearest first. Those of which nobody knows where they are come last.</summary>
    public static ImmutableArray<Door> From(Place here, ImmutableArray<House> houses, DateTimeOffset now) =>
    [
        .. from house in houses
           let distance = house.Place?.DistanceTo(here)
           let door = DoorOf(house, houses, now)
           orderby distance is null, distance, order.IndexOf(door.State)
           select door with { Distance = distance is { } far ? (int)Math.Round(far) : null },
    ];

    /// <summary>A centre's door.</summary>
    public static Door DoorOf(House house, ImmutableArray<House> all, DateTimeOffset now)
    {
        var (state, opening, next, changesAt) = DoorDays.At(house.Hours, now);
        return new(
            house.Id, state, opening, next, changesAt, house.Profile.Place ?? house.Place?.Name, house.Address, house.Telephone, Distance: null,
            house.Telephone is null ? NearestTelephone(house, all, now) : null);
    }

    /// <summary>The nearest number that somebody answers now. Examples have the number 00 00 00 00, which nobody answers.</summary>
    private static OtherTelephone? NearestTelephone(House house, ImmutableArray<House> all, DateTimeOffset now) =>
        all.Where(it => it.Telephone.AsSpan().ContainsAnyInRange('1', '9') && DoorDays.At(it.Hours, now).State == DoorState.Open).MinBy(house.DistanceTo)
            is { Telephone: { } number } nearest ? new(nearest.Id, number) : null;
}
