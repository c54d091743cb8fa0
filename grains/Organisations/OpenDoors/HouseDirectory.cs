using System.Collections.Frozen;
using NetworkBackend.Members;

namespace NetworkBackend.OpenDoors;

/// <summary>Gives the houses with every acknowledged change. The agenda implements it, so that one query renews both.</summary>
internal interface IHouseSource
{
    Task<HouseDirectory> Current(CancellationToken cancellation);
}

/// <summary>The centres that are not closed for good. Immutable, apart from the doors that it remembers. Thread-safe.</summary>
internal sealed class HouseDirectory(IEnumerable<House> houses)
{
    private Street? street;

    public FrozenDictionary<OrganisationId, House> Houses { get; } = houses.ToFrozenDictionary(it => it.Id);

    /// <summary>All doors at a moment. They are computed again only when one of them has opened or closed.</summary>
    public Street StreetAt(DateTimeOffset now)
    {
        if (street is { } known && known.IsRightAt(now))
        {
            return known;
        }

        Street computed = new(Houses.Values.OrderBy(it => it.Id.Value, StringComparer.Ordinal), now);
        street = computed;
        return computed;
    }
}
