using NetworkBackend.Activities;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in the descriptions, reasons and messages of an organisation's activities.</summary>
internal static class ActivityHits
{
    private const string Stream = "activity/a:";

    public static async IAsyncEnumerable<TextHit> FindInActivities(TextSearch search)
    {
        var all = await ListActivityIds(search);
        var stored = await search.FindStoredTextsWithTerm(Stream, all);
        var inDescriptions = await search.QueryIdsWithTermInJson(
            $"""
            SELECT a.id AS id, a.facts AS json FROM activity_label l CROSS JOIN activity_row a
            WHERE l.kind = 'any.party' AND l.value = {search.Organisation.Value} AND a.id = l.activity
            """
        );
        foreach (var id in all.Intersect(inDescriptions.Concat(stored.Select(it => it.Key))))
        {
            if (await ReadIfOrganiser(search, id) is not { } activity)
            {
                continue;
            }

            foreach (var hit in await FindInActivity(search, activity, [.. stored[id]]))
            {
                yield return hit;
            }
        }
    }

    /// <summary>The ids of the activities that the organisation organises or is invited to, latest first.</summary>
    public static Task<ImmutableArray<string>> ListActivityIds(TextSearch search) =>
        search.QueryIds(
            $"""
            SELECT activity AS id FROM activity_label WHERE kind = 'any.party' AND value = {search.Organisation.Value}
            ORDER BY dated DESC, activity DESC
            """
        );

    /// <summary>Null for an organisation that is only invited, and can correct nothing.</summary>
    public static async Task<ActivityView?> ReadIfOrganiser(TextSearch search, string id)
    {
        var grain = search.Grains.Activity(new(id));
        var standing = await grain.GetAccess(search.By, search.Cancellation);
        return standing.Value is { NotArranging: null }
            ? (await grain.Get(search.By, search.Cancellation)).Value
            : null;
    }

    private static async Task<List<TextHit>> FindInActivity(
        TextSearch search,
        ActivityView activity,
        StoredText[] storedTexts
    )
    {
        var seen = await search.Grains.Activity(activity.Id).Get(Caller.Public, search.Cancellation);
        TextHit hit = new(TextHitKind.Activity, activity.Id.Value, activity.Profile.Title, Excerpts: []);
        Passages descriptions = new(PassagesIn(activity))
        {
            EarlierTexts = Passages.ExtractFromEventTexts(storedTexts),
            PublicTexts = seen.Succeeded ? PassagesIn(seen.Value) : [],
        };
        StoredText[] messages = [.. storedTexts.Where(it => it.Title.Length == 0 && it.Body != activity.Reason)];
        return
        [
            .. search.HitsIn(hit, descriptions),
            .. await FindInMessagesAndReasons(search, activity, messages),
            .. OrganisationHits.FindInItemRemovalReasons(search, hit.Item, hit.Title, activity.Removals),
        ];
    }

    /// <summary>
    /// A message counts only for the organisers that may read it. Any organiser can erase earlier reasons, but only the
    /// report shows them, so a hit has only those that are public, or that the organisation wrote.
    /// </summary>
    private static async Task<IEnumerable<TextHit>> FindInMessagesAndReasons(
        TextSearch search,
        ActivityView activity,
        StoredText[] texts
    )
    {
        if (texts.Length == 0)
        {
            return [];
        }

        var messages = await search.Grains.Activity(activity.Id).ListSentMessages(search.By, search.Cancellation);
        var publicReasons = await ReadReasonsInPublicReport(search, activity);
        List<string> readable = [.. publicReasons, .. messages.Select(it => it.Text).OfType<string>()];
        var hasReason = false;
        foreach (var text in texts)
        {
            var events = await search.Query(
                $"""
                SELECT type, organisation FROM journal
                WHERE stream = {Stream + activity.Id} AND payload LIKE {$"%{text.Hash}%"}
                """,
                row => (Type: row.Text("type"), Author: row.TextOrNull("organisation"))
            );
            hasReason |= events.IsEmpty || events.Any(it => it.Type != "activity.message_sent");
            if (events.Any(it => it.Author == search.Organisation.Value))
            {
                readable.Add(text.Body);
            }
        }

        TextHit hit = new(TextHitKind.ActivityMessage, activity.Id.Value, activity.Profile.Title, Excerpts: []);
        Passages passages = new(readable.Intersect(texts.Select(it => it.Body))) { PublicTexts = publicReasons };
        var hits = search.HitsIn(hit, passages);
        return hasReason ? hits.DefaultIfEmpty(hit) : hits;
    }

    private static async Task<string[]> ReadReasonsInPublicReport(TextSearch search, ActivityView activity)
    {
        if (activity.State != ActivityState.Reported)
        {
            return [];
        }

        var found = await search
            .Grains.Activity(activity.Id)
            .GetWithScheduleHistory(Caller.Public, search.Cancellation);
        return [.. (found.Value?.ScheduleHistory ?? []).Select(it => it.Reason).OfType<string>()];
    }

    private static IEnumerable<string> PassagesIn(ActivityView activity) =>
        [
            .. ActivityProfileFields.All.Values(activity.Profile),
            .. activity.Programme.SelectMany(it => ShownSessionFields.All.Values(it)),
            .. new[] { activity.Welcome, activity.Meeting, activity.Reason }.OfType<string>(),
        ];
}
