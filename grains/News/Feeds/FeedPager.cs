using NetworkBackend.Selections.News;

namespace NetworkBackend.Feeds;

/// <summary>
/// Finds the entries of a page, for every format. A whole feed has its own order, and a selection that of arrival.
/// </summary>
internal sealed class FeedPager(FeedEntries entries, NewsSelector news) : ISingleton
{
    public async Task<(ImmutableArray<EntryRow> Rows, FeedCursor? Next)> ReadPage(
        FeedQuery query,
        bool withBodies,
        CancellationToken cancellation
    )
    {
        if (!query.Selection.IsAll)
        {
            return await ReadPageByArrival(query, withBodies, cancellation);
        }

        var limit = query.Limit;
        var rows = await entries.ListOlderEntries(query with { Limit = limit + 1 }, withBodies, cancellation);
        return rows.Length > limit ? (rows[..limit], new FeedCursor(rows[limit - 1].Entry.Place)) : (rows, null);
    }

    /// <summary>A page by when its entries entered the selection, also if that leaves nothing out.</summary>
    public async Task<(ImmutableArray<EntryRow> Rows, FeedCursor? Next)> ReadPageByArrival(
        FeedQuery query,
        bool withBodies,
        CancellationToken cancellation
    )
    {
        var before = query.After?.Arrival;
        var selection = query.WithoutActivities ? query.Selection with { WithoutActivities = true } : query.Selection;
        var selected = await news.PrepareQuery(query.Feed, selection, cancellation);
        var (arrivals, next) = await selected.ReadPage(before, query.Limit, cancellation);
        var rows = await ReadRowsForArrivals(query.Feed, arrivals, withBodies, cancellation);
        return (rows, next is null ? null : new FeedCursor(Arrival: next));
    }

    /// <summary>The entries of a selection, in the order of the arrivals.</summary>
    public async Task<ImmutableArray<EntryRow>> ReadRowsForArrivals(
        FeedId feed,
        ImmutableArray<SelectionArrival> arrivals,
        bool withBodies,
        CancellationToken cancellation
    )
    {
        var rows = await entries.ListByUpdates(feed, [.. arrivals.Select(it => it.Item.Id)], withBodies, cancellation);
        // What no centre stands behind is missing in the common feeds. The place in the index gives its entry an id of
        // its own.
        var missing = arrivals
            .Select(it => it.Item)
            .Where(it => it.IsOwnedByMember)
            .ExceptBy(rows.Select(it => it.Entry.Update), it => it.Id)
            .ToDictionary(it => it.Id, it => it.FeedVersionAtJoining);
        var ofMembers = await entries.ListByUpdates(FeedId.OwnedByMembers, [.. missing.Keys], withBodies, cancellation);
        rows = rows.AddRange(
            ofMembers.Select(it => it with { Entry = it.Entry with { Place = missing[it.Entry.Update] } })
        );
        return
        [
            .. arrivals.Join(
                rows,
                it => it.Item.Id,
                it => it.Entry.Update,
                (arrival, row) => row with { EnteredSelectionAt = arrival.At }
            ),
        ];
    }
}
