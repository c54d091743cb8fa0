using NetworkBackend.Selections;

namespace NetworkBackend.Centres;

/// <summary>
/// Keeps URLs with an old region name working: a region that no open centre has selects the centres that once had it.
/// </summary>
internal static class FormerRegions
{
    public const string Table = "former_region";

    public static IEnumerable<Statement> RowsForChange(string centre, string? before, string? after)
    {
        if (before is null || before == after)
        {
            return [];
        }

        return
        [
            Statement.Of(
                $"INSERT INTO former_region (centre, region) VALUES ({centre}, {before}) ON CONFLICT DO NOTHING"
            ),
        ];
    }

    public static async Task<ImmutableArray<(OrganisationId Centre, string Region)>> ReadFormerRegions(
        IReadModel readModel,
        CancellationToken cancellation
    )
    {
        var former = await readModel.Query(
            $"SELECT centre, region FROM former_region ORDER BY centre, region",
            row => (Centre: new OrganisationId(row.Text("centre")), Region: row.Text("region")),
            cancellation
        );
        if (former.IsEmpty)
        {
            return [];
        }

        var current = await readModel.Query(
            $"SELECT DISTINCT region FROM centre_row WHERE closing IS NULL",
            row => row.TextOrNull("region"),
            cancellation
        );
        return former.RemoveAll(it => current.Any(region => Selection.IsSameRegion(region, it.Region)));
    }
}
