using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in what the caller has typed and not saved. Colleagues' texts are private.</summary>
internal static class UnsavedHits
{
    public static async IAsyncEnumerable<TextHit> FindInOwnUnsavedTexts(TextSearch search)
    {
        var texts = await UnsavedTextGrain.ReadForCaller(
            search.ReadModel,
            search.By,
            search.Organisation,
            search.Cancellation
        );
        foreach (var text in texts)
        {
            string[] values = [.. text.Fields.Where(it => !it.IsChoice).SelectMany(it => it.Values)];

            // The title repeats the beginning of a field, which is not stored if it is unchanged.
            string[] passages = values.Any(search.Term.OccursIn) ? values : [text.Title];
            TextHit baseHit = new(TextHitKind.Unsaved, text.Page, text.Title, Excerpts: [])
            {
                UnsavedForm = text.Of,
                IsInBin = text.IsInBin,
            };
            foreach (var hit in search.HitsIn(baseHit, new Passages(passages)))
            {
                yield return hit;
            }
        }
    }
}
