using System.Collections.Immutable;
using NetworkBackend.Feeds;

namespace NetworkBackend.Web.Updates;

/// <summary>Chooses news for pages that show other things too.</summary>
internal static class NewsSelection
{
    /// <summary>How much older than the newest the large story can be.</summary>
    private static readonly TimeSpan stillNew = TimeSpan.FromDays(45);

    /// <summary>
    /// Returns the entries that people wrote, without the announcements of activities, which stand among the activities already.
    /// </summary>
    public static async Task<ImmutableArray<FeedEntry>> WithoutActivities(
        this IGrainFactory grains, ImmutableArray<FeedEntry> entries, CancellationToken cancellation)
    {
        var announced = await grains.UpdateQueries.AnnouncedActivities([.. entries.Select(it => it.Update)], cancellation);
        return [.. entries.Where((_, number) => announced[number] is null)];
    }

    /// <summary>
    /// Returns a large story and smaller ones, none twice: a new one with a picture, those that several centres stand behind first, and then the newest own
    /// one of each centre.
    /// </summary>
    public static (FeedEntry? First, ImmutableArray<FeedEntry> Others) FrontPage(ImmutableArray<FeedEntry> newest, int others)
    {
        var first = newest.Where(it => it.Published > newest[0].Published - stillNew).OrderByDescending(it => it.Picture is not null)
            .ThenByDescending(it => it.Centres.Length > 1).FirstOrDefault();
        var rest = newest.Where(it => it != first).ToArray();
        var ofEach = rest.DistinctBy(it => it.Owner).Take(others).ToArray();
        return (first, [.. ofEach.Concat(rest.Except(ofEach)).Take(others).OrderByDescending(it => it.Published)]);
    }
}
