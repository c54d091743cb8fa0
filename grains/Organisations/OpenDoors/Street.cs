using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Places;
using NetworkBackend.Shared.Calendars;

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

    /// <summary>When its profile or its hours last changed.</summary>
    public DateTimeOffset Changed { get; init; }

    /// <summary>The distance in kilometres. Without it, a centre of the same region counts as near.</summary>
    public double DistanceTo(House other) =>
        Place is { } here && other.Place is { } there ? here.DistanceTo(there) : Profile.Region == other.Profile.Region ? 0 : double.MaxValue;
}

/// <summary>All centres' doors at a moment, each computed once: which are open, and which are near. Immutable.</summary>
internal sealed class Street
{
    /// <summary>The order in which people want to see them: where they can go now, then later, then whom they can ring.</summary>
    private static readonly ImmutableArray<DoorState> order = [
        DoorState.Open, DoorState.OpensLater, DoorState.RingFirst, DoorState.HasClosed, DoorState.ClosedToday, DoorState.NoVisits];

    private static readonly StringComparer byName = StringComparer.Create(CultureInfo.GetCultureInfo("nb-NO"), ignoreCase: true);

    private readonly ImmutableArray<(Door Door, Place? Place)> byState;
    private readonly FrozenDictionary<OrganisationId, int> positions;
    private readonly DateTimeOffset computed;

    /// <param name="houses">The centres. Those that are equally near stay in this order.</param>
    /// <param name="now">The moment.</param>
    /// <param name="walkIns">What people can just come to in each house for the rest of the day.</param>
    public Street(
        IEnumerable<House> houses, DateTimeOffset now, IReadOnlyDictionary<OrganisationId, WalkInItem>? walkIns = null)
    {
        (House House, Door Door)[] doors =
            [.. houses.Select(it => (it, DoorOf(it, now, walkIns?.GetValueOrDefault(it.Id))))];

        // Examples have the number 00 00 00 00, which nobody answers.
        House[] answering =
            [.. doors.Where(it => it.Door.State == DoorState.Open && it.Door.Telephone.AsSpan().ContainsAnyInRange('1', '9')).Select(it => it.House)];
        (House House, Door Door)[] all =
            [.. doors.Select(it => it.Door.Telephone is null ? (it.House, it.Door with { Instead = Nearest(it.House, answering) }) : it)];
        byState = [.. all.OrderBy(it => order.IndexOf(it.Door.State)).Select(it => (it.Door, it.House.Place))];
        Doors =
        [
            .. all.OrderBy(it => it.Door is { State: not (DoorState.Open or DoorState.OpensLater), WalkIn: null })
                .ThenBy(it => it.Door is { State: DoorState.RingFirst, Telephone: null })
                .ThenBy(it => order.IndexOf(it.Door.State))
                .ThenBy(it => it.House.Profile.Name, byName).Select(it => it.Door),
        ];
        positions = Doors.Index().ToFrozenDictionary(it => it.Item.Centre, it => it.Index);
        (computed, ChangesAt) = (now, Doors.Select(it => it.ChangesAt).Append(Oslo.EndOf(Oslo.DayOf(now))).Min());
    }

    /// <summary>First the doors to go to today, and last those that say "ring first" and have no number.</summary>
    public ImmutableArray<Door> Doors { get; }

    /// <summary>When the first door changes; midnight at the latest.</summary>
    public DateTimeOffset ChangesAt { get; }

    public bool IsRightAt(DateTimeOffset now) => computed <= now && now < ChangesAt;

    /// <summary>The doors of some centres, in the order of <see cref="Doors"/>.</summary>
    public IEnumerable<Door> Of(IEnumerable<OrganisationId> centres) =>
        centres.Where(positions.ContainsKey).Select(it => positions[it]).Distinct().Order().Select(it => Doors[it]);

    /// <summary>The doors that people can go to: open ones if there are any, and among them those of the preferred centres first.</summary>
    public IEnumerable<Door> ToVisit(IEnumerable<OrganisationId> preferred)
    {
        var isAnyOpen = Doors is [{ State: DoorState.Open }, ..];
        return Of(preferred).Concat(Doors).Where(it => isAnyOpen ? it.State == DoorState.Open : it.State != DoorState.NoVisits).DistinctBy(it => it.Centre);
    }

    /// <summary>All doors from a place, nearest first. Those of which nobody knows where they are come last.</summary>
    public ImmutableArray<Door> From(Place here) => NearestDoors.From(here, byState);

    private static Door DoorOf(House house, DateTimeOffset now, WalkInItem? walkIn)
    {
        var (state, opening, next, changesAt) = DoorDays.At(house.Hours, now);
        var town = house.Profile.Place ?? house.Place?.Name;
        Door door = new(house.Id, state, opening, next, changesAt, town, house.Address, house.Telephone, Distance: null);
        if (state == DoorState.Open || walkIn is null)
        {
            return door;
        }

        return door with { WalkIn = walkIn, ChangesAt = walkIn.Ends < changesAt ? walkIn.Ends : changesAt };
    }

    private static OtherTelephone? Nearest(House house, House[] answering) =>
        answering.MinBy(house.DistanceTo) is { Telephone: { } number } nearest ? new(nearest.Id, number) : null;
}
