using System.ComponentModel;
using NetworkBackend.Feeds;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Selections;

/// <summary>
/// Keeps source compiling that calls methods which <see cref="ISyndicationQueries"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierSyndicationQueriesMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static async Task<ImmutableArray<SyndicatedEntry>> Page(
        this ISyndicationQueries grain,
        FeedId feed,
        long before,
        int limit,
        CancellationToken cancellation
    )
    {
        if (limit <= 0)
        {
            return [];
        }

        // A page reads one entry more than its limit.
        FeedQuery query = new(feed, Selection.All, new FeedCursor(before), Math.Min(limit, int.MaxValue - 1));
        var page = await grain.Read(query, FeedExtras.None, cancellation);
        return page.Entries;
    }

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static async Task<DateTimeOffset?> Changed(
        this ISyndicationQueries grain,
        FeedId feed,
        CancellationToken cancellation
    )
    {
        FeedQuery query = new(feed, Selection.All, After: null, Limit: 1);
        var page = await grain.Read(query, FeedExtras.None, cancellation);
        return page.Changed;
    }
}
