using System.Collections.Frozen;
using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Places;

namespace NetworkBackend.OpeningHours;

/// <summary>A centre with its opening hours.</summary>
/// <param name="Hours">Its opening hours; null if nobody has written them.</param>
internal sealed record CentreWithHours(OrganisationId Id, CentreProfile Profile, CentreHours? Hours)
{
    public string? Telephone => Hours?.Telephone ?? Profile.Contact?.Telephone;

    public string? Address => Hours?.Address ?? Profile.Contact?.Address;

    /// <summary>Where it is: the post town of its address, or its town. Null if neither is known.</summary>
    public Place? Location { get; } =
        PlaceLocator.Locate(Profile.Place, Hours?.Address ?? Profile.Contact?.Address, Profile.Region);

    public string? Town => Profile.Place ?? Location?.Name;

    /// <summary>When its profile or its hours last changed.</summary>
    public DateTimeOffset LastChanged { get; init; }

    /// <summary>The distance in kilometres. Without it, a centre of the same region counts as near.</summary>
    public double DistanceTo(CentreWithHours other)
    {
        if (Location is { } here && other.Location is { } there)
        {
            return here.DistanceTo(there);
        }

        return Profile.Region == other.Profile.Region ? 0 : double.MaxValue;
    }
}

/// <summary>
/// All centres' opening statuses at a moment, each computed once: which centres are open, and which are near.
/// Immutable.
/// </summary>
internal sealed class OpenCentres
{
    /// <summary>
    /// The order in which people want to see them: where they can go now, then later, then whom they can ring.
    /// </summary>
    private static readonly ImmutableArray<DoorState> order =
    [
        DoorState.Open,
        DoorState.OpensLater,
        DoorState.RingFirst,
        DoorState.HasClosed,
        DoorState.ClosedToday,
        DoorState.NoVisits,
    ];

    private readonly ImmutableArray<(OpeningStatus Door, Place? Place)> _byState;
    private readonly FrozenDictionary<OrganisationId, int> _positions;
    private readonly CentreWithHours[] _answering;
    private readonly DateTimeOffset _computed;

    /// <param name="centres">The centres. Those that are equally near stay in this order.</param>
    /// <param name="now">The moment.</param>
    /// <param name="walkIns">What people can just come to at each centre for the rest of the day.</param>
    public OpenCentres(
        IEnumerable<CentreWithHours> centres,
        DateTimeOffset now,
        ILookup<OrganisationId, WalkInItem>? walkIns = null
    )
    {
        (CentreWithHours House, OpeningStatus Door)[] doors =
        [
            .. centres.Select(it => (it, CentreOpeningStatus.ComputeAt(it, walkIns?[it.Id] ?? [], now))),
        ];
        _answering = [.. doors.Where(it => IsOpenWithRealTelephone(it.Door)).Select(it => it.House)];
        var towns = doors.ToLookup(it => it.Door.Town, StringComparer.OrdinalIgnoreCase);
        (CentreWithHours House, OpeningStatus Door)[] all =
        [
            .. doors.Select(it => (it.House, WithNeighbours(it.House, it.Door))),
        ];
        _byState =
        [
            .. all.OrderByDescending(it => it.Door.CanWalkIn)
                .ThenBy(it => order.IndexOf(it.Door.State))
                .Select(it => (it.Door, it.House.Location)),
        ];
        StatusesInDisplayOrder =
        [
            .. all.OrderByDescending(it => it.Door.CanWalkIn)
                .ThenBy(it => it.Door is { State: not (DoorState.Open or DoorState.OpensLater), WalkIn: null })
                .ThenBy(it => it.Door is { State: DoorState.RingFirst, Telephone: null })
                .ThenBy(it => order.IndexOf(it.Door.State))
                .ThenBy(it => it.House.Profile.Name, NorwegianAlphabet.Comparer)
                .Select(it => it.Door),
        ];
        _positions = StatusesInDisplayOrder.Index().ToFrozenDictionary(it => it.Item.Centre, it => it.Index);
        _computed = now;
        NextChangeAt = StatusesInDisplayOrder
            .Select(it => it.ChangesAt)
            .Append(Oslo.StartOfNextDay(Oslo.DayOf(now)))
            .Min();

        OpeningStatus WithNeighbours(CentreWithHours centre, OpeningStatus door) =>
            door with
            {
                Instead = door.Telephone is null ? TelephoneOfNearestOpenCentre(centre) : null,
                SharesTown = door.Town is not null && towns[door.Town].Count() > 1,
            };
    }

    /// <summary>
    /// First the centres to go to now, then later today, and last those that say "ring first" and have no number.
    /// </summary>
    public ImmutableArray<OpeningStatus> StatusesInDisplayOrder { get; }

    /// <summary>When the first centre opens or closes; midnight at the latest.</summary>
    public DateTimeOffset NextChangeAt { get; }

    public bool IsValidAt(DateTimeOffset now) => _computed <= now && now < NextChangeAt;

    /// <summary>The opening statuses of some centres, in display order.</summary>
    public IEnumerable<OpeningStatus> StatusesOf(IEnumerable<OrganisationId> centres) =>
        centres
            .Where(_positions.ContainsKey)
            .Select(it => _positions[it])
            .Distinct()
            .Order()
            .Select(it => StatusesInDisplayOrder[it]);

    /// <summary>
    /// The centres that people can go to: open ones if there are any, and among them the preferred centres first.
    /// </summary>
    public IEnumerable<OpeningStatus> CentresToVisit(IEnumerable<OrganisationId> preferred)
    {
        var isAnyOpen = StatusesInDisplayOrder is [{ CanWalkIn: true }, ..];
        return StatusesOf(preferred)
            .Concat(StatusesInDisplayOrder)
            .Where(it => isAnyOpen ? it.CanWalkIn : it.TakesVisitors)
            .DistinctBy(it => it.Centre);
    }

    /// <summary>
    /// All centres by their distance from a place, nearest first. Those of which nobody knows where they are come last.
    /// </summary>
    public ImmutableArray<OpeningStatus> StatusesByDistanceFrom(Place here) =>
        NearestCentres.SortByDistanceFrom(here, _byState);

    /// <summary>
    /// The nearest centre that is open by its hours and has a telephone number; null if there is none.
    /// </summary>
    public OtherTelephone? TelephoneOfNearestOpenCentre(CentreWithHours centre) =>
        _answering.MinBy(centre.DistanceTo) is { Telephone: { } number } nearest ? new(nearest.Id, number) : null;

    /// <summary>Examples have the number 00 00 00 00, which nobody answers.</summary>
    private static bool IsOpenWithRealTelephone(OpeningStatus door) =>
        door.State == DoorState.Open && door.Telephone.AsSpan().ContainsAnyInRange('1', '9');
}
