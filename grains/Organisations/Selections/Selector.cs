using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Selections;

/// <summary>Turns a selection into criteria. Regions and places become the centres that are there now.</summary>
internal sealed class Selector(IHouseSource copy, IReadModel readModel) : ISingleton
{
    public async Task<ImmutableArray<Criterion>> Criteria(Selection selection, CancellationToken cancellation) =>
        [.. Criterion.NamedBy(selection), .. await Located(selection, cancellation)];

    /// <summary>The criteria for the regions and the place. A closed centre keeps its news, so it counts too.</summary>
    public async Task<ImmutableArray<Criterion>> Located(Selection selection, CancellationToken cancellation)
    {
        if (!selection.IsByLocation)
        {
            return [];
        }

        var closed = await readModel.Query(
            $"SELECT id, profile FROM centre_row WHERE closing IS NOT NULL",
            row => new House(new(row.Text("id")), JournalJson.Read<CentreProfile>(row.Text("profile")), Hours: null),
            cancellation);
        var houses = (await copy.Current(cancellation)).Houses.Values.AddRange(closed);
        return [.. InRegions(selection, houses), .. Near(selection, houses)];
    }

    /// <summary>The criterion for the regions of a selection, if it has any.</summary>
    public static IEnumerable<Criterion> InRegions(Selection selection, IEnumerable<House> houses) => selection.Regions.IsEmpty
        ? []
        : [Of(houses.Where(house => selection.Regions.Any(it => Selection.IsSameRegion(house.Profile.Region, it))))];

    private static IEnumerable<Criterion> Near(Selection selection, IEnumerable<House> houses)
    {
        if (selection.Place is { } typed)
        {
            var place = Whereabouts.Sought(typed)?.Place;
            yield return Of(houses.Where(it => place is not null && it.Place?.DistanceTo(place) <= Whereabouts.Reach));
        }
    }

    private static Criterion Of(IEnumerable<House> houses) => new(Criterion.Centre, [.. houses.Select(it => it.Id.Value)]);
}
