using NetworkBackend.Consultations;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in the parts that the search of joint texts covers.</summary>
internal static class JointTextHits
{
    private const int SearchedAtOnce = 8;

    public static async IAsyncEnumerable<TextHit> FindInJointTexts(TextSearch search)
    {
        var own = await search.QueryIds(
            $"""
            SELECT consultation AS id FROM consultation_party WHERE centre = {search.Organisation.Value}
            ORDER BY deadline DESC, consultation DESC
            """
        );
        foreach (var some in own.Chunk(SearchedAtOnce))
        {
            var hits = await Task.WhenAll(some.Select(id => FindInJointText(search, new ConsultationId(id))));
            foreach (var hit in hits.SelectMany(it => it))
            {
                yield return hit;
            }
        }
    }

    private static async Task<IEnumerable<TextHit>> FindInJointText(TextSearch search, ConsultationId id)
    {
        var grain = search.Grains.Consultation(id);
        var parts = await grain.ListSearchableParts(search.By, search.Cancellation);
        var foundParts = parts.RemoveAll(it => !it.Texts.Any(search.Term.OccursIn));
        if (foundParts.IsEmpty || (await grain.Get(search.By, search.Cancellation)).Value is not { } consultation)
        {
            return [];
        }

        var lead = (await grain.GetResponse(search.By, search.Cancellation)).Value?.Lead ?? consultation.Owner;
        var isListed = (await grain.Get(Caller.Public, search.Cancellation)).Succeeded;
        var submission = (await grain.GetSubmission(Caller.Public, search.Cancellation)).Value;
        return foundParts.SelectMany(part =>
        {
            var author = part.Part.Kind == TextPartKind.Description ? consultation.Owner : lead;
            TextHit hit = new(TextHitKind.JointText, id.Value, consultation.Profile.Title, Excerpts: [])
            {
                JointTextPart = part.Part,
                OrganisationToAsk = author == search.Organisation ? null : author,
            };
            return search.HitsIn(
                hit,
                new Passages(part.Texts) { PublicTexts = PublicTextsOf(part, isListed, submission) }
            );
        });
    }

    /// <param name="submission">As the public sees it; null until the text is sent.</param>
    private static ImmutableArray<string> PublicTextsOf(
        SearchablePart part,
        bool isListed,
        SubmissionView? submission
    ) =>
        part.Part.Kind switch
        {
            TextPartKind.Description when isListed => part.Texts,
            _ when submission is null => [],
            TextPartKind.Section or TextPartKind.Statement => part.Texts,
            TextPartKind.Contact when !submission.IsFileErased => part.Texts,
            TextPartKind.Receipt =>
            [
                submission.Channel,
                submission.Reference ?? "",
                submission.PublishedUrl ?? "",
                .. submission.Outcome.SelectMany(it => new[] { it.Asked, it.Note ?? "" }),
            ],
            _ => [],
        };
}
