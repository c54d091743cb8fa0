using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Requests.Hits;

/// <summary>Finds a name in the profiles of an organisation and its networks, and in coordinators' reasons.</summary>
internal static class OrganisationHits
{
    /// <summary>With its opening hours.</summary>
    public static async IAsyncEnumerable<TextHit> FindInCentreProfile(TextSearch search)
    {
        var id = search.Organisation;
        if ((await search.Grains.Centre(id).Get(search.Cancellation)).Value is not { } centre)
        {
            yield break;
        }

        var stored = await search.FindStoredTextsWithTerm("centre/o:", [id.Value]);
        var current = CentreProfileFields.All.Values(centre.Profile);
        Passages profile = new(current)
        {
            EarlierTexts = Passages.ExtractFromEventTexts(stored[id.Value]),
            PublicTexts = current,
        };
        var hours = await search.Grains.Hours(id).Get(search.Cancellation);
        var textsOfHours = hours.Succeeded ? CentreHoursFields.All.Values(hours.Value.Hours) : [];
        TextHit baseHit = new(TextHitKind.CentreProfile, id.Value, centre.Profile.Name, Excerpts: []);
        var hitsInHours = search.HitsInPublicPassages(baseHit with { Kind = TextHitKind.OpeningHours }, textsOfHours);
        foreach (var hit in search.HitsIn(baseHit, profile).Concat(hitsInHours))
        {
            yield return hit;
        }
    }

    public static async IAsyncEnumerable<TextHit> FindInMemberProfile(TextSearch search)
    {
        if ((await search.Grains.Member(search.Organisation).Get(search.Cancellation)).Value is not { } member)
        {
            yield break;
        }

        TextHit baseHit = new(TextHitKind.MemberProfile, member.Id.Value, member.Profile.Name, Excerpts: []);
        foreach (var hit in search.HitsInPublicPassages(baseHit, MemberProfileFields.All.Values(member.Profile)))
        {
            yield return hit;
        }
    }

    public static async IAsyncEnumerable<TextHit> FindInNetworkProfiles(TextSearch search)
    {
        var memberships = await search.Grains.NetworkQueries.ListMembershipsOfOrganisation(
            search.Organisation,
            search.Cancellation
        );
        foreach (var id in memberships.Select(it => it.Network))
        {
            var mayEdit = await search.Grains.MayActFor(search.By, id, search.Cancellation);
            if (!mayEdit || (await search.Grains.Network(id).Get(search.Cancellation)).Value is not { } network)
            {
                continue;
            }

            TextHit baseHit = new(TextHitKind.Network, id.Value, network.Profile.Name, Excerpts: []);
            foreach (var hit in search.HitsInPublicPassages(baseHit, NetworkProfileFields.All.Values(network.Profile)))
            {
                yield return hit;
            }
        }
    }

    /// <summary>The owner of an item reads, and then erases, why a coordinator removed it from a network.</summary>
    public static IEnumerable<TextHit> FindInItemRemovalReasons(
        TextSearch search,
        string item,
        string title,
        ImmutableArray<NetworkRemoval> removals
    )
    {
        TextHit hit = new(TextHitKind.RemovalReason, item, title, Excerpts: []);
        return search.HitsIn(hit, new Passages(removals.Select(it => it.Reason).OfType<string>()));
    }

    /// <summary>The same for offerings and joint texts, which keep a reason only as long as its task.</summary>
    public static async IAsyncEnumerable<TextHit> FindInPendingRemovalReasons(TextSearch search)
    {
        var reasons = await search.Query(
            $"""
            SELECT r.item AS item, c.body AS body
            FROM network_removal r JOIN content c ON c.stream = r.stream AND c.hash = r.reason_hash AND NOT c.redacted
            WHERE r.owner = {search.Organisation.Value} AND (r.stream LIKE 'offering/%' OR r.stream LIKE 'consultation/%')
            ORDER BY r.item, r.network
            """,
            row => (Item: row.Text("item"), Text: row.Text("body"))
        );
        foreach (var texts in reasons.GroupBy(it => it.Item, it => it.Text))
        {
            TextHit baseHit = new(TextHitKind.RemovalReason, texts.Key, Title: "", Excerpts: []);
            foreach (var hit in search.HitsIn(baseHit, new Passages(texts)))
            {
                yield return hit;
            }
        }
    }
}
