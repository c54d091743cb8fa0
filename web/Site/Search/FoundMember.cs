using NetworkBackend.Feeds;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Networks;

namespace NetworkBackend.Web.Search;

/// <summary>
/// A member organisation that somebody searched for, with its newest items. Their texts need not name it.
/// </summary>
public sealed record FoundMember(OrganisationId Id, NewestPublicItems NewestItems)
{
    /// <summary>A word that fits more names, such as "kommune", names nobody.</summary>
    private const int MaxResults = 2;

    internal static async Task<ImmutableArray<FoundMember>> FindByName(
        string words,
        IGrainFactory grains,
        SiteContext at,
        CancellationToken cancellation
    )
    {
        var beginning = $"{SiteLinks.Slugify(words)}-";
        var named = at
            .MemberOrganisations.Where(it =>
                $"{SiteLinks.Slugify(it.Name)}-".StartsWith(beginning, StringComparison.Ordinal)
            )
            .ToArray();
        List<FoundMember> members = [];
        foreach (var (id, _) in named.Length <= MaxResults ? named : [])
        {
            members.Add(
                new FoundMember(id, await NewestPublicItems.Load(FeedId.OfMember(id), grains, at, cancellation))
            );
        }

        return [.. members];
    }
}
