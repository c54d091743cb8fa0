using NetworkBackend.Updates;

namespace NetworkBackend.Recommendations;

internal static class RecommendationViews
{
    /// <summary>The recommendations with their texts.</summary>
    public static async Task<RecommendationsView> Load(
        IEventStore store,
        string stream,
        UpdateId id,
        long version,
        ReportRecommendations recommendations,
        CancellationToken cancellation
    )
    {
        var texts = await store.ReadTexts(
            stream,
            [.. recommendations.Items.SelectMany(it => it.Entries).Select(it => it.Hash).OfType<string>().Distinct()],
            cancellation
        );
        return new(id, version, recommendations.Owner, [.. recommendations.Items.Select(ViewOf)]);

        RecommendationView ViewOf(Recommendation item) =>
            new(item.Number, item.Service, ServiceNameOf(item), [.. item.Entries.Select(EntryOf)]);

        RecommendationEntry EntryOf(RecommendationHistoryEntry entry) =>
            new(entry.Step, entry.At, entry.By, TextOf(entry), entry.Answer, entry.Again);

        string? ServiceNameOf(Recommendation item) =>
            item.Service is null && Body(item.LastWrittenEntry)?.Split('\n')[0] is { Length: > 0 } name ? name : null;

        string? Body(RecommendationHistoryEntry entry) =>
            entry.Hash is { } hash ? texts.GetValueOrDefault(hash)?.Body : null;

        // The first line of what the centre writes is the name of the service.
        string? TextOf(RecommendationHistoryEntry entry)
        {
            var body = Body(entry);
            if (body is null || entry.Step != RecommendationStep.Written)
            {
                return body;
            }

            return body[(body.IndexOf('\n', StringComparison.Ordinal) + 1)..];
        }
    }
}
