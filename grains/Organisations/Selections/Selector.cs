using NetworkBackend.Centres;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;

namespace NetworkBackend.Selections;

/// <summary>Turns a selection into criteria. Regions and places become the centres that are there now.</summary>
internal sealed class Selector(ICentreDirectorySource directorySource, IReadModel readModel) : ISingleton
{
    public async Task<ImmutableArray<LabelCriterion>> CriteriaFor(
        Selection selection,
        CancellationToken cancellation
    ) => [.. LabelCriterion.DirectCriteriaOf(selection), .. await LocationCriteria(selection, cancellation)];

    /// <summary>The criteria for the regions and the place. A closed centre keeps its news, so it counts too.</summary>
    public async Task<ImmutableArray<LabelCriterion>> LocationCriteria(
        Selection selection,
        CancellationToken cancellation
    )
    {
        if (!selection.IsByLocation)
        {
            return [];
        }

        var closed = await readModel.Query(
            $"SELECT id, profile FROM centre_row WHERE closing IS NOT NULL",
            row => new CentreWithHours(
                new OrganisationId(row.Text("id")),
                JournalJson.Read<CentreProfile>(row.Text("profile")),
                Hours: null
            ),
            cancellation
        );
        var centres = (await directorySource.CurrentDirectory(cancellation)).CentresById.Values.AddRange(closed);
        return
        [
            .. RegionCriteria(selection, centres, await CentresInFormerRegions(selection, cancellation)),
            .. AreaCriteria(selection, centres),
        ];
    }

    /// <summary>
    /// The centres that were in those regions of a selection which have been renamed or merged since.
    /// </summary>
    public async Task<ImmutableArray<OrganisationId>> CentresInFormerRegions(
        Selection selection,
        CancellationToken cancellation
    )
    {
        var former = selection.Regions.IsEmpty ? [] : await FormerRegions.ReadFormerRegions(readModel, cancellation);
        return [.. former.Where(it => HasRegion(selection, it.Region)).Select(it => it.Centre)];
    }

    /// <summary>The criterion for the regions of a selection, if it has any.</summary>
    public static IEnumerable<LabelCriterion> RegionCriteria(
        Selection selection,
        IEnumerable<CentreWithHours> centres,
        IEnumerable<OrganisationId> former
    ) =>
        selection.Regions.IsEmpty
            ? []
            :
            [
                CentreCriterionOf(
                    centres.Where(it => HasRegion(selection, it.Profile.Region) || former.Contains(it.Id))
                ),
            ];

    private static bool HasRegion(Selection selection, string? region) =>
        selection.Regions.Any(it => Selection.IsSameRegion(region, it));

    private static IEnumerable<LabelCriterion> AreaCriteria(Selection selection, IEnumerable<CentreWithHours> centres)
    {
        if (selection.Place is { } typed)
        {
            var area = SelectedArea.FromText(typed, selection.Radius);
            yield return CentreCriterionOf(centres.Where(it => area is not null && area.Contains(it.Location)));
        }

        if (SelectedArea.FromCounties(selection.Counties) is { } counties)
        {
            yield return CentreCriterionOf(centres.Where(it => counties.Contains(it.Location)));
        }
    }

    private static LabelCriterion CentreCriterionOf(IEnumerable<CentreWithHours> centres) =>
        new(LabelCriterion.Centre, [.. centres.Select(it => it.Id.Value)]);
}
