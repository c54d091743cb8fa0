using System.Collections.Frozen;
using NetworkBackend.Members;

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
    IEnumerable<House> houses, Func<DateTimeOffset, IReadOnlyDictionary<OrganisationId, WalkInItem>> walkInsAt)
{
    private Street? street;

    public FrozenDictionary<OrganisationId, House> Houses { get; } = houses.ToFrozenDictionary(it => it.Id);

    /// <summary>All doors at a moment. They are computed again only when one of them says something else.</summary>
    public Street StreetAt(DateTimeOffset now)
    {
        if (street is { } known && known.IsRightAt(now))
        {
            return known;
        }

        Street computed = new(Houses.Values.OrderBy(it => it.Id.Value, StringComparer.Ordinal), now, walkInsAt(now));
        street = computed;
        return computed;
    }

    /// <summary>Those of some centres that are open on a day, in the given order.</summary>
    public IEnumerable<OpenHouse> OpenOn(DateOnly day, IEnumerable<OrganisationId> centres, DateTimeOffset now) =>
        from centre in centres
        let openings = DoorDays.LeftOn(Houses.GetValueOrDefault(centre)?.Hours, day, now)
        where !openings.IsEmpty
        select new OpenHouse(centre, new(day, openings, Reason: null));
}
