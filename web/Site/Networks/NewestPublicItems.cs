using NetworkBackend.Agendas;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Updates;

namespace NetworkBackend.Web.Networks;

/// <summary>The newest public items of a network or a member organisation.</summary>
/// <param name="Feed">Its feed, which says whose they are.</param>
/// <param name="UpcomingOccurrences">The next date of each activity and offering.</param>
/// <param name="News">Updates, without those that the page shows in another way.</param>
/// <param name="Materials">Reports, guides and films.</param>
public sealed record NewestPublicItems(
    FeedId Feed,
    ImmutableArray<Occurrence> UpcomingOccurrences,
    ImmutableArray<FeedEntry> News,
    ImmutableArray<UpdateSummary> Materials
)
{
    private const int Shown = 6;

    /// <summary>The parameter that selects these items in feeds and calendars.</summary>
    public string FeedQueryParameter => Feed.Network is { } network ? $"network={network}" : $"member={Feed.Member}";

    /// <summary>The same for the lists of the site.</summary>
    public string SiteQueryParameter => Feed.Network is { } network ? $"nettverk={network}" : $"medlem={Feed.Member}";

    internal static async Task<NewestPublicItems> Load(
        FeedId feed,
        IGrainFactory grains,
        SiteContext at,
        CancellationToken cancellation
    )
    {
        Selection selection = feed.Network is { } network
            ? new() { Networks = [network] }
            : new() { Members = [feed.Member!.Value] };
        var agendaSelection = AgendaSelection.Coming(at.Today) with
        {
            Selection = selection,
            WithoutCancelled = true,
            IsFirstOfEach = true,
        };
        var upcomingPage = await grains.AgendaQueries.ListOccurrences(agendaSelection, null, Shown, cancellation);

        var filter = UpdateFilter.Published with { Selection = selection, IsMaterial = true };
        var materials = await grains.UpdateQueries.List(Caller.Public, filter, before: null, Shown, cancellation);

        FeedQuery newest = new(feed, Selection.All, After: null, Shown + materials.Length) { WithoutActivities = true };
        var page = await grains.FeedQueries.GetPage(newest, cancellation);
        var entries = await EqualPosts.Merge(page.Entries, grains, cancellation);
        var news = entries.ExceptBy(materials.Select(it => it.Update.Id), it => it.Update);
        return new(feed, upcomingPage.Items, [.. news.Take(Shown)], materials.RemoveAll(it => it.Texts.IsEmpty));
    }
}
