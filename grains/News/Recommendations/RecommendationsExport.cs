using NetworkBackend.Changes;
using NetworkBackend.Updates;

namespace NetworkBackend.Recommendations;

/// <summary>The recommendations in exports, as long as everybody may read the report.</summary>
internal sealed class RecommendationsExport(
    ExportedStates<ReportRecommendations, RecommendationEvent> recommendations,
    IEventStore store,
    IReadModel readModel
) : IExportSource<RecommendationsView>
{
    public async Task<ExportSlice<RecommendationsView>> ReadSlice(ExportRange range, CancellationToken cancellation)
    {
        var slice = await recommendations.ReadPublicSlice(
            range,
            it => !it.Items.IsEmpty,
            it =>
                RecommendationViews.Load(
                    store,
                    it.Stream,
                    new UpdateId(it.Id),
                    it.Version,
                    it.State.AsSeenBy(Caller.Public),
                    cancellation
                ),
            it => it.Items.SelectMany(item => item.History).Sum(entry => entry.Text?.Length ?? 0),
            cancellation
        );
        if (slice.Items.IsEmpty)
        {
            return slice;
        }

        var publicIds = await readModel.Query(
            Statements.WithInList(
                "SELECT id FROM update_row WHERE state = 'published' AND audience = 'public' AND id IN",
                slice.Items.Select(it => it.Update.Value)
            ),
            row => row.Text("id"),
            cancellation
        );
        var reports = publicIds.ToHashSet(StringComparer.Ordinal);
        return slice with { Items = slice.Items.RemoveAll(it => !reports.Contains(it.Update.Value)) };
    }
}
