using NetworkBackend.Centres;
using NetworkBackend.Feeds;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Updates;

namespace NetworkBackend.Web.Front;

/// <summary>A regional centre on the front page.</summary>
/// <param name="NewestUnshownItem">Its newest item that the page does not show above; null if it has none.</param>
public sealed record RegionalNews(CentreView Centre, FeedEntry? NewestUnshownItem);

/// <summary>The news on the front page, each item once.</summary>
/// <param name="Stories">
/// The joint items, and other news if there is room. The first one is shown large; the rest are ordered by date.
/// </param>
/// <param name="RegionalCentreNews">The regional centres, whether or not they take visits.</param>
internal sealed record FrontNews(ImmutableArray<FeedEntry> Stories, ImmutableArray<RegionalNews> RegionalCentreNews)
{
    private const int MaxStories = 5;
    private const int MaxJointStories = 3;

    /// <summary>The network has five. The page links to all centres, and stays small however many there are.</summary>
    private const int MaxCentres = 12;

    /// <summary>How many entries of a feed are read, so that the stories can be of several centres.</summary>
    private const int LookedThrough = 20;

    /// <summary>How much older than the newest the large story can be.</summary>
    private static readonly TimeSpan stillNew = TimeSpan.FromDays(45);

    /// <summary>The entries to choose from.</summary>
    public static async Task<ImmutableArray<FeedEntry>> ReadNewestEntries(
        IGrainFactory grains,
        SiteContext at,
        CancellationToken cancellation
    )
    {
        var ofCentres = RegionalCentres(at).Select(it => FeedId.OfCentre(it.Id));
        ImmutableArray<FeedId> feeds = [FeedId.All, FeedId.Joint, .. ofCentres];
        var entries = await grains.FeedQueries.ListNewestWithoutActivities(feeds, LookedThrough, cancellation);
        return await EqualPosts.Merge(entries, grains, cancellation);
    }

    /// <param name="newest">The result of <see cref="ReadNewestEntries"/>.</param>
    /// <param name="at">The context of the page.</param>
    /// <param name="elsewhere">Updates that other parts of the page stand for.</param>
    public static FrontNews ChooseStories(
        ImmutableArray<FeedEntry> newest,
        SiteContext at,
        IEnumerable<UpdateId> elsewhere
    )
    {
        HashSet<UpdateId> shownUpdates = [.. elsewhere];
        var joint = newest
            .Where(it => IsNew(it) && it.Centres.Count(id => !at.IsMemberOrganisation(id)) > 1)
            .Take(MaxJointStories)
            .ToArray();
        shownUpdates.UnionWith(joint.Select(it => it.Update));

        // A centre keeps its own newest item, before one without any takes it as a co-publisher.
        var regionalIds = RegionalCentres(at).Select(it => it.Id).ToHashSet();
        var ownEntries = newest
            .Where(it => IsNew(it) && regionalIds.Contains(it.Owner))
            .DistinctBy(it => it.Owner)
            .ToArray();
        shownUpdates.UnionWith(ownEntries.Select(it => it.Update));

        List<RegionalNews> regional = [];
        foreach (var centre in RegionalCentres(at))
        {
            var entry = ownEntries.FirstOrDefault(it => it.Owner == centre.Id)
                ?? newest.FirstOrDefault(it => IsNew(it) && it.Centres.Contains(centre.Id));
            regional.Add(new RegionalNews(centre, entry));
            shownUpdates.UnionWith(entry is null ? [] : [entry.Update]);
        }

        var rest = newest.Where(IsNew).ToArray();
        var others = rest.DistinctBy(it => it.Owner).Union(rest).Take(MaxStories - joint.Length).ToArray();
        var candidates = joint.Length > 0 ? joint : others;
        var large = candidates.Where(it => it.Picture is not null && it.Published > candidates[0].Published - stillNew);
        return new(
            [.. large.Concat(candidates).Take(1).Union(joint.Concat(others).OrderByDescending(it => it.Published))],
            [.. regional]
        );

        bool IsNew(FeedEntry entry) => !shownUpdates.Contains(entry.Update);
    }

    private static IEnumerable<CentreView> RegionalCentres(SiteContext at) =>
        at.Centres.Where(it => it.Profile.Kind == CentreKind.Regional).Take(MaxCentres);
}
