using NetworkBackend.Recommendations;
using NetworkBackend.Updates;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in the recommendations of own reports, and in own answers to those of others.</summary>
internal static class RecommendationHits
{
    private const string Stream = "recommendations/u:";

    public static async IAsyncEnumerable<TextHit> FindInRecommendations(TextSearch search)
    {
        // No table lists the reports. The second condition is that of the index.
        var streams = await search.QueryIds(
            $"SELECT DISTINCT stream AS id FROM journal WHERE type = 'recommendations.changed' AND type NOT LIKE 'feed.%'"
        );
        foreach (var rows in await search.FindStoredTextsWithTerm(Stream, streams.Select(GrainAccess.IdOfStream)))
        {
            foreach (var hit in await FindInReport(search, new UpdateId(rows.Key)))
            {
                yield return hit;
            }
        }
    }

    private static async Task<IEnumerable<TextHit>> FindInReport(TextSearch search, UpdateId id)
    {
        var grain = search.Grains.Recommendations(id);
        if ((await grain.Get(search.By, search.Cancellation)).Value is not { } report)
        {
            return [];
        }

        var seen = await grain.Get(Caller.Public, search.Cancellation);
        var update = await search.Grains.Update(id).Get(search.By, search.Cancellation);
        TextHit baseHit = new(TextHitKind.Recommendation, id.Value, UpdateHits.TitleOf(update.Value), Excerpts: []);
        var publicTexts = seen.Succeeded ? TextsByAuthor(seen.Value).SelectMany(it => it) : [];
        return from texts in TextsByAuthor(report)
            let isOwn = texts.Key == search.Organisation
            where isOwn || report.Owner == search.Organisation
            let authorHit = baseHit with
            {
                OrganisationToAsk = isOwn ? null : texts.Key,
            }
            from hit in search.HitsIn(authorHit, new Passages(texts) { PublicTexts = publicTexts })
            select hit;
    }

    /// <summary>Earlier texts stand on the same page as the current ones.</summary>
    private static ILookup<OrganisationId, string> TextsByAuthor(RecommendationsView report)
    {
        var entries = report.Items.SelectMany(it => it.History).Select(it => (it.By, it.Text));
        var serviceNames = report.Items.Select(it => (By: report.Owner, Text: it.Name));
        return entries.Concat(serviceNames).ToLookup(it => it.By, it => it.Text ?? "");
    }
}
