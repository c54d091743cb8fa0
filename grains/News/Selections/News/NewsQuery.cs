using NetworkBackend.Feeds;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;
using NetworkBackend.Updates;

namespace NetworkBackend.Selections.News;

/// <summary>Prepares the query for a selection of a feed. It checks no permission.</summary>
internal sealed class NewsSelector(NewsIndexes indexes, Selector selector, ISearchIndex search) : ISingleton
{
    public async Task<NewsQuery> PrepareQuery(FeedId feed, Selection selection, CancellationToken cancellation)
    {
        var index = await indexes.GetCurrentIndex(feed, cancellation);
        var selected = await selector.CriteriaFor(selection, cancellation);
        ImmutableArray<LabelCriterion> criteria =
        [
            .. selected.Select(UpdateLabels.ToLabelCriterion),
            .. CriteriaOf(feed),
        ];
        if (feed.MembersOf is null && !criteria.Any(it => it.AdmitsMemberOnlyItems))
        {
            criteria = criteria.Add(
                new LabelCriterion(NewsLabel.PublishedByAnyCentre.Kind, NewsLabel.PublishedByAnyCentre.Value)
            );
        }

        if (selection.WithoutActivities)
        {
            criteria = criteria.Add(
                new LabelCriterion(NewsLabel.NotActivityAnnouncement.Kind, NewsLabel.NotActivityAnnouncement.Value)
            );
        }

        return new(
            index,
            criteria,
            selection,
            selection.Words is { } words ? new(search, ThingKind.Update, words) : null
        );
    }

    /// <summary>Every public feed is itself a selection of all news.</summary>
    private static IEnumerable<LabelCriterion> CriteriaOf(FeedId feed) =>
        feed.Value.Split('/') switch
        {
            ["joint"] => [new(UpdateLabels.Joint, "")],
            ["centres", var centre] => [new(LabelCriterion.Centre, centre)],
            ["members", var member] => [new(LabelCriterion.Member, member)],
            ["networks", var network] => [new(LabelCriterion.Network, network)],
            ["topics", var topic] => [new(LabelCriterion.Topic, topic)],
            _ => [],
        };
}

/// <summary>The one answer to which news a selection means, for every format and for webhooks.</summary>
internal sealed class NewsQuery(
    NewsIndex index,
    ImmutableArray<LabelCriterion> criteria,
    Selection selection,
    WordFilter? words
)
{
    /// <summary>
    /// How many candidates for each wanted item are checked for the words, before the index of words is asked.
    /// </summary>
    private const int CandidatesPerItem = 10;

    private static readonly TimeSpan precisionOfSearch = TimeSpan.FromMilliseconds(1);

    /// <summary>The updates after a cursor, by when they entered the selection, latest first.</summary>
    public async Task<(ImmutableArray<SelectionArrival> Arrivals, UpdateCursor? Next)> ReadPage(
        UpdateCursor? cursor,
        int limit,
        CancellationToken cancellation
    )
    {
        var before = (
            cursor?.Dated.UtcTicks ?? long.MaxValue,
            cursor is null ? 0 : index.Items.GetValueOrDefault(cursor.Id)?.FeedVersionAtJoining ?? 0
        );
        var matches = words is null
            ? index.FindArrivals(criteria, selection, before)
            : await FindArrivalsWithSearchWords(before, limit + 1, cancellation);
        ImmutableArray<SelectionArrival> arrivals = [.. matches.Take(limit + 1)];
        return arrivals.Length > limit
            ? (arrivals[..limit], new(arrivals[limit - 1].At, arrivals[limit - 1].Item.Id))
            : (arrivals, null);
    }

    /// <summary>
    /// Sorts updates into those that are in the selection and those that may have been, and drops the others.
    /// Earlier texts may have been erased, so an update counts as having had any word if it was rewritten or has left.
    /// </summary>
    public Task<(
        ImmutableArray<SelectionArrival> Inside,
        ImmutableArray<IndexedUpdate> Left
    )> SplitBySelectionMembership(IEnumerable<UpdateId> ids, CancellationToken cancellation)
    {
        var items = ids.Select(it => index.Items.GetValueOrDefault(it)).OfType<IndexedUpdate>();
        return SplitCandidatesByMembership(FilterPossiblePastMatches(items), cancellation);
    }

    /// <summary>The same for the updates that changed last.</summary>
    public Task<(
        ImmutableArray<SelectionArrival> Inside,
        ImmutableArray<IndexedUpdate> Left
    )> SplitRecentChangesByMembership(CancellationToken cancellation) =>
        SplitCandidatesByMembership(FilterPossiblePastMatches(index.RecentlyChanged), cancellation);

    /// <summary>
    /// An update with a hidden free tag counts as having had every free tag. Otherwise its tombstone or delivery would
    /// confirm a guess at a name that was removed.
    /// </summary>
    private IEnumerable<IndexedUpdate> FilterPossiblePastMatches(IEnumerable<IndexedUpdate> items)
    {
        var withoutFreeTags = criteria.RemoveAll(it => it.HasFreeTag);
        return items.Where(it => it.HasEverMatched(it.HadFreeTagNoLongerPublic ? withoutFreeTags : criteria));
    }

    private async Task<(
        ImmutableArray<SelectionArrival> Inside,
        ImmutableArray<IndexedUpdate> Left
    )> SplitCandidatesByMembership(IEnumerable<IndexedUpdate> candidates, CancellationToken cancellation)
    {
        IndexedUpdate[] items = [.. candidates.Where(it => selection.Covers(it.FirstPublishedAt))];
        var found = words is null ? null : await words.MatchingIdsAmong(items.Select(it => it.Id.Value), cancellation);
        bool HasWords(IndexedUpdate item) => found?.Contains(item.Id.Value) ?? true;
        return (
            [
                .. items
                    .Where(HasWords)
                    .Select(it => it.ArrivalSinceMeetingCriteria(criteria))
                    .OfType<SelectionArrival>(),
            ],
            [
                .. items.Where(it =>
                    HasWords(it)
                        ? it.ArrivalSinceMeetingCriteria(criteria) is null
                        : it.HasLeftFeed || it.HasHadOtherTexts
                ),
            ]
        );
    }

    /// <summary>
    /// Common words are among the first candidates, and rare ones are cheap to find in the index of words.
    /// </summary>
    private async Task<IEnumerable<SelectionArrival>> FindArrivalsWithSearchWords(
        (long Ticks, long Place) before,
        int wanted,
        CancellationToken cancellation
    )
    {
        SelectionArrival[] first =
        [
            .. index.FindArrivals(criteria, selection, before).Take(wanted * CandidatesPerItem),
        ];
        var arrivals = await FilterBySearchWords(first, cancellation);
        return arrivals.Count >= wanted || first.Length < wanted * CandidatesPerItem
            ? arrivals
            : arrivals.Concat(
                (await FindMatchesInWordIndex(first[^1], wanted - arrivals.Count, cancellation)).OrderByDescending(it =>
                    it.SortKey
                )
            );
    }

    /// <summary>
    /// At least the wanted number of matches that follow an arrival, if there are so many, in no order.
    /// </summary>
    private async Task<List<SelectionArrival>> FindMatchesInWordIndex(
        SelectionArrival last,
        int wanted,
        CancellationToken cancellation
    )
    {
        List<SelectionArrival> arrivals = [];
        var until = (selection.To < last.At ? selection.To.Value : last.At) + precisionOfSearch;
        await foreach (var (id, published) in words!.LatestMatches(criteria, selection.From, until, cancellation))
        {
            if (
                index.Items.GetValueOrDefault(new UpdateId(id))?.ArrivalSinceMeetingCriteria(criteria) is { } arrival
                && arrival.SortKey.CompareTo(last.SortKey) < 0
                && selection.Covers(arrival.Item.FirstPublishedAt)
            )
            {
                arrivals.Add(arrival);
            }

            if (arrivals.Count == wanted)
            {
                // The index of words is ordered by publication. What was published earlier may have entered later.
                var lowest = arrivals.Min(it => it.SortKey);
                var unseen = index
                    .FindArrivals(criteria, selection, last.SortKey)
                    .TakeWhile(it => it.SortKey.CompareTo(lowest) > 0)
                    .Where(it => it.Item.FirstPublishedAt < published + precisionOfSearch);
                return [.. arrivals.UnionBy(await FilterBySearchWords([.. unseen], cancellation), it => it.Item.Id)];
            }
        }

        return arrivals;
    }

    private async Task<List<SelectionArrival>> FilterBySearchWords(
        SelectionArrival[] candidates,
        CancellationToken cancellation
    )
    {
        var found = await words!.MatchingIdsAmong(candidates.Select(it => it.Item.Id.Value), cancellation);
        return [.. candidates.Where(it => found.Contains(it.Item.Id.Value))];
    }
}
