using System.Collections.Immutable;
using NetworkBackend.Feeds;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;
using NetworkBackend.Updates;

namespace NetworkBackend.Selections.News;

/// <summary>Prepares the query for a selection of a feed. It checks no permission.</summary>
internal sealed class NewsSelector(NewsIndexes indexes, Selector selector, ISearchIndex search) : ISingleton
{
    public async Task<NewsQuery> Of(FeedId feed, Selection selection, CancellationToken cancellation)
    {
        var index = await indexes.Current(feed, cancellation);
        var selected = await selector.Criteria(selection, cancellation);
        ImmutableArray<Criterion> criteria = [.. selected.Select(UpdateLabels.For), .. CriteriaOf(feed)];
        if (feed.MembersOf is null && !criteria.Any(it => it.AdmitsMembers))
        {
            criteria = criteria.Add(new(NewsLabel.AnyCentre.Kind, NewsLabel.AnyCentre.Value));
        }

        if (selection.WithoutActivities)
        {
            criteria = criteria.Add(new(NewsLabel.NoActivity.Kind, NewsLabel.NoActivity.Value));
        }

        return new(
            index,
            criteria,
            selection,
            selection.Words is { } words ? new(search, ThingKind.Update, words) : null
        );
    }

    /// <summary>Every public feed is itself a selection of all news.</summary>
    private static IEnumerable<Criterion> CriteriaOf(FeedId feed) =>
        feed.Value.Split('/') switch
        {
            ["joint"] => [new(UpdateLabels.Joint, "")],
            ["centres", var centre] => [new(Criterion.Centre, centre)],
            ["members", var member] => [new(Criterion.Member, member)],
            ["networks", var network] => [new(Criterion.Network, network)],
            ["topics", var topic] => [new(Criterion.Topic, topic)],
            _ => [],
        };
}

/// <summary>The one answer to which news a selection means, for every format and for webhooks.</summary>
internal sealed class NewsQuery(
    NewsIndex index,
    ImmutableArray<Criterion> criteria,
    Selection selection,
    WordFilter? words
)
{
    /// <summary>How many candidates for each wanted item are checked for the words, before the index of words is asked.</summary>
    private const int CandidatesPerItem = 10;

    private static readonly TimeSpan precisionOfSearch = TimeSpan.FromMilliseconds(1);

    /// <summary>The updates after a cursor, by when they entered the selection, latest first.</summary>
    public async Task<(ImmutableArray<Arrival> Arrivals, UpdateCursor? Next)> Page(
        UpdateCursor? cursor,
        int limit,
        CancellationToken cancellation
    )
    {
        var before = (
            cursor?.Dated.UtcTicks ?? long.MaxValue,
            cursor is null ? 0 : index.Items.GetValueOrDefault(cursor.Id)?.Place ?? 0
        );
        var matches = words is null
            ? index.Find(criteria, selection, before)
            : await WithWords(before, limit + 1, cancellation);
        ImmutableArray<Arrival> found = [.. matches.Take(limit + 1)];
        return found.Length > limit
            ? (found[..limit], new(found[limit - 1].At, found[limit - 1].Item.Id))
            : (found, null);
    }

    /// <summary>The cursor after an update; null for an unknown one.</summary>
    public UpdateCursor? CursorOf(UpdateId id) =>
        index.Items.GetValueOrDefault(id) is { } item
            ? new((item.ArrivalIn(criteria) ?? new(item.Joined, item)).At, id)
            : null;

    /// <summary>
    /// Sorts updates into those that are in the selection and those that may have been, and drops the others.
    /// Earlier texts may have been erased, so an update counts as having had any word if it was rewritten or has left.
    /// </summary>
    public Task<(ImmutableArray<Arrival> Inside, ImmutableArray<NewsItem> Left)> Classify(
        IEnumerable<UpdateId> ids,
        CancellationToken cancellation
    )
    {
        var items = ids.Select(it => index.Items.GetValueOrDefault(it)).OfType<NewsItem>();
        return Partition(MayHaveMatched(items), cancellation);
    }

    /// <summary>The same for the updates that changed last.</summary>
    public Task<(ImmutableArray<Arrival> Inside, ImmutableArray<NewsItem> Left)> ClassifyRecent(
        CancellationToken cancellation
    ) => Partition(MayHaveMatched(index.Recent), cancellation);

    /// <summary>
    /// An update with a hidden free tag counts as having had every free tag. Otherwise its tombstone or delivery would
    /// confirm a guess at a name that was removed.
    /// </summary>
    private IEnumerable<NewsItem> MayHaveMatched(IEnumerable<NewsItem> items)
    {
        var withoutFreeTags = criteria.RemoveAll(it => it.HasFreeTag);
        return items.Where(it => it.HasMet(it.HasHiddenTag ? withoutFreeTags : criteria));
    }

    private async Task<(ImmutableArray<Arrival> Inside, ImmutableArray<NewsItem> Left)> Partition(
        IEnumerable<NewsItem> candidates,
        CancellationToken cancellation
    )
    {
        NewsItem[] items = [.. candidates.Where(it => selection.Covers(it.Published))];
        var found = words is null ? null : await words.Among(items.Select(it => it.Id.Value), cancellation);
        bool HasWords(NewsItem item) => found?.Contains(item.Id.Value) ?? true;
        return (
            [.. items.Where(HasWords).Select(it => it.ArrivalIn(criteria)).OfType<Arrival>()],
            [.. items.Where(it => HasWords(it) ? it.ArrivalIn(criteria) is null : it.IsGone || it.IsRewritten)]
        );
    }

    /// <summary>Common words are among the first candidates, and rare ones are cheap to find in the index of words.</summary>
    private async Task<IEnumerable<Arrival>> WithWords(
        (long Ticks, long Place) before,
        int wanted,
        CancellationToken cancellation
    )
    {
        Arrival[] first = [.. index.Find(criteria, selection, before).Take(wanted * CandidatesPerItem)];
        var found = await Checked(first, cancellation);
        return found.Count >= wanted || first.Length < wanted * CandidatesPerItem
            ? found
            : found.Concat(
                (await Searched(first[^1], wanted - found.Count, cancellation)).OrderByDescending(it => it.SortKey)
            );
    }

    /// <summary>At least the wanted number of matches that follow an arrival, if there are so many, in no order.</summary>
    private async Task<List<Arrival>> Searched(Arrival last, int wanted, CancellationToken cancellation)
    {
        List<Arrival> found = [];
        var until = (selection.To < last.At ? selection.To.Value : last.At) + precisionOfSearch;
        await foreach (var (id, published) in words!.Latest(criteria, selection.From, until, cancellation))
        {
            if (
                index.Items.GetValueOrDefault(new(id))?.ArrivalIn(criteria) is { } arrival
                && arrival.SortKey.CompareTo(last.SortKey) < 0
                && selection.Covers(arrival.Item.Published)
            )
            {
                found.Add(arrival);
            }

            if (found.Count == wanted)
            {
                // The index of words is ordered by publication. What was published earlier may have entered later.
                var lowest = found.Min(it => it.SortKey);
                var unseen = index
                    .Find(criteria, selection, last.SortKey)
                    .TakeWhile(it => it.SortKey.CompareTo(lowest) > 0)
                    .Where(it => it.Item.Published < published + precisionOfSearch);
                return [.. found.UnionBy(await Checked([.. unseen], cancellation), it => it.Item.Id)];
            }
        }

        return found;
    }

    private async Task<List<Arrival>> Checked(Arrival[] candidates, CancellationToken cancellation)
    {
        var found = await words!.Among(candidates.Select(it => it.Item.Id.Value), cancellation);
        return [.. candidates.Where(it => found.Contains(it.Item.Id.Value))];
    }
}
