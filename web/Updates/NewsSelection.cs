using System.Collections.Immutable;
using NetworkBackend.Feeds;

namespace NetworkBackend.Web.Updates;

/// <summary>Chooses news for pages that show other things too.</summary>
internal static class NewsSelection
{
    /// <summary>
    /// Returns the entries that people wrote, without the announcements of activities, which stand among the activities already.
    /// </summary>
    public static async Task<ImmutableArray<FeedEntry>> WithoutActivities(
        this IGrainFactory grains, ImmutableArray<FeedEntry> entries, CancellationToken cancellation)
    {
        var announced = await grains.UpdateQueries.AnnouncedActivities([.. entries.Select(it => it.Update)], cancellation);
        return [.. entries.Where((_, number) => announced[number] is null)];
    }
}
