using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.OpenDoors;

/// <summary>Gives the houses with every acknowledged change. The agenda implements it, so that one query renews both.</summary>
internal interface IHouseSource
{
    Task<HouseDirectory> Current(CancellationToken cancellation);
}

/// <summary>The centres that are not closed for good. Immutable, apart from the doors that it remembers. Thread-safe.</summary>
/// <param name="houses">The centres.</param>
/// <param name="walkInsAt">What the agenda has in each house for the rest of a day.</param>
internal sealed class HouseDirectory(
    IEnumerable<CentreWithHours> houses,
    Func<DateTimeOffset, ILookup<OrganisationId, WalkInItem>> walkInsAt
)
{
    private const int DaysKept = 7;

    /// <summary>For the coming week. For a Sunday, each page asks all centres without finding one open.</summary>
    private readonly ConcurrentDictionary<(OrganisationId Centre, DateOnly Day), ImmutableArray<Opening>> hours = new();

    private OpenCentres? street;

    public FrozenDictionary<OrganisationId, CentreWithHours> Houses { get; } = houses.ToFrozenDictionary(it => it.Id);

    /// <summary>All doors at a moment. They are computed again only when one of them says something else.</summary>
    public OpenCentres StreetAt(DateTimeOffset now)
    {
        if (street is { } known && known.IsRightAt(now))
        {
            return known;
        }

        OpenCentres computed = new(Houses.Values.OrderBy(it => it.Id.Value, StringComparer.Ordinal), now, walkInsAt(now));
        street = computed;
        return computed;
    }

    /// <summary>Those of some centres that are open on a day, in the given order.</summary>
    public IEnumerable<OpenHouse> OpenOn(DateOnly day, IEnumerable<OrganisationId> centres, DateTimeOffset now)
    {
        var isKept = day.DayNumber - Oslo.DayOf(now).DayNumber is >= 0 and < DaysKept;
        foreach (var centre in centres.Where(Houses.ContainsKey))
        {
            var openings = isKept ? hours.GetOrAdd((centre, day), HoursOf) : HoursOf((centre, day));
            var left = openings.RemoveAll(it => it.Closes <= now);
            if (!left.IsEmpty)
            {
                yield return new(centre, new(day, left, Reason: null));
            }
        }
    }

    private ImmutableArray<Opening> HoursOf((OrganisationId Centre, DateOnly Day) key) =>
        DoorDays.WalkInHours(Houses[key.Centre].Hours, key.Day);
}
