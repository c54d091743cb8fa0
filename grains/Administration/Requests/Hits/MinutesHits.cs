using NetworkBackend.Activities;
using NetworkBackend.Minutes;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in what an activity leaves behind: minutes, group work and its evaluation.</summary>
internal static class MinutesHits
{
    public static async IAsyncEnumerable<TextHit> FindInMinutesAndGroupWork(TextSearch search)
    {
        foreach (
            var rows in await search.FindStoredTextsWithTerm(
                "proceedings/a:",
                await ActivityHits.ListActivityIds(search)
            )
        )
        {
            if (await ActivityHits.ReadIfOrganiser(search, rows.Key) is not { } activity)
            {
                continue;
            }

            var versions = await search.Query(
                $"SELECT data FROM proceedings_part WHERE activity = {rows.Key} ORDER BY part, version",
                row => JournalJson.Read<MinutesPart>(row.Text("data"))
            );
            var matching = versions.Where(version => rows.Any(it => it.Hash == version.Stored));
            foreach (var part in matching.GroupBy(it => it.Id, it => (int?)it.Version))
            {
                foreach (var hit in await FindInProceedingsPart(search, activity, part.Key, [.. part]))
                {
                    yield return hit;
                }
            }
        }
    }

    /// <summary>Only the answers that the results show. A hit in a hidden one would say who gave it.</summary>
    public static async IAsyncEnumerable<TextHit> FindInEvaluations(TextSearch search)
    {
        foreach (
            var rows in await search.FindStoredTextsWithTerm(
                "evaluation/a:",
                await ActivityHits.ListActivityIds(search)
            )
        )
        {
            if (await ActivityHits.ReadIfOrganiser(search, rows.Key) is not { } activity)
            {
                continue;
            }

            var results = await search.Grains.Evaluation(activity.Id).GetResults(search.By, search.Cancellation);
            var answers = (results.Value?.Questions ?? []).SelectMany(it => it.Texts);
            TextHit baseHit = new(TextHitKind.EvaluationAnswer, rows.Key, activity.Profile.Title, Excerpts: []);
            foreach (var hit in search.HitsIn(baseHit, new Passages(answers)))
            {
                yield return hit;
            }
        }
    }

    private static async Task<IEnumerable<TextHit>> FindInProceedingsPart(
        TextSearch search,
        ActivityView activity,
        PartId part,
        int?[] matchingVersions
    )
    {
        Passages passages = new(await Read(search.By, [null]))
        {
            EarlierTexts = await Read(search.By, matchingVersions),
            PublicTexts = await Read(Caller.Public, matchingVersions),
        };
        TextHit hit = new(TextHitKind.Proceedings, activity.Id.Value, activity.Profile.Title, Excerpts: [])
        {
            ProceedingsPart = part,
        };
        return search.HitsIn(hit, passages);

        async Task<List<string>> Read(Caller by, int?[] versions)
        {
            List<string> texts = [];
            foreach (var version in versions)
            {
                var found = await search.Grains.Minutes(activity.Id).GetPart(by, part, version, search.Cancellation);
                texts.AddRange(
                    found.Succeeded ? [Passages.JoinTitleAndBody(found.Value.Part.Title, found.Value.Text)] : []
                );
            }

            return texts;
        }
    }
}
