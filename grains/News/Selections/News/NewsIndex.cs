using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Selections.News;

/// <summary>
/// The labels of all updates of a feed, ordered by when they got them. Immutable: a
/// change replaces a few blocks.
/// </summary>
/// <remarks>
/// <para>A selection is a set of filters on a feed. It chooses updates by their labels, such as centres, tags and
/// networks, and sorts them by the time when each update began to match. For example, an update that is published on
/// Monday and tagged on Friday counts as Friday's news in a selection by that tag. The order thus depends on the
/// filters, and no database index can provide it. SQL is also slow when a query combines two labels that are each
/// common but rarely occur together.</para>
/// <para>Each silo therefore keeps a bitmap index of all updates' labels in memory. The index contains no texts, so if
/// a selection includes a text search (<c>q</c>), the database does that search.</para>
/// <para>The size of the index does not depend on how many different selections are in use. The design suits hundreds
/// of thousands of updates, but not tens of millions.</para>
/// <para>Rejected alternative: A feed for each tag. It would add events to every publication, and could not combine
/// several filters.</para>
/// <para>Rejected alternative: The full-text index alone. It is sorted by publication date, so if a centre agreed to
/// co-publish an older update, the update would appear far down that centre's list.</para>
/// </remarks>
internal sealed record NewsIndex
{
    private const int MaxRecent = 1000;

    public static NewsIndex Empty { get; } = new();

    /// <summary>The version of the feed up to which it has all changes.</summary>
    public long FeedVersion { get; private init; }

    /// <summary>The same for <see cref="FeedId.OwnedByMembers"/>, the second source of the public index.</summary>
    public long MembersFeedVersion { get; init; }

    /// <summary>All updates, also those that have left.</summary>
    public ImmutableDictionary<UpdateId, IndexedUpdate> Items { get; private init; } =
        ImmutableDictionary<UpdateId, IndexedUpdate>.Empty;

    /// <summary>The last updates that changed or left, latest first.</summary>
    public ImmutableArray<IndexedUpdate> RecentlyChanged { get; private init; } = [];

    /// <summary>The number of updates with each tag.</summary>
    public ImmutableDictionary<string, int> TagCounts { get; private init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>Latest first.</summary>
    private ImmutableArray<ArrivalBlock> Blocks { get; init; } = [];

    /// <summary>
    /// The updates that meet the criteria and were published in the period, each where it entered, latest first.
    /// </summary>
    public IEnumerable<SelectionArrival> FindArrivals(
        ImmutableArray<LabelCriterion> criteria,
        Selection period,
        (long Ticks, long Place) before
    ) =>
        from block in Blocks
        where block.Arrivals[0].SortKey.CompareTo(before) < 0 && block.OverlapsPeriodOf(period)
        from arrival in block.ArrivalsMatching(criteria)
        where
            arrival.SortKey.CompareTo(before) < 0
            && period.Covers(arrival.Item.FirstPublishedAt)
            && arrival.Item.ArrivalSinceMeetingCriteria(criteria)?.Ticks == arrival.Ticks
        select arrival;

    /// <param name="changed">New and changed updates, each once, in the order of their changes.</param>
    /// <param name="version">The version of the feed after the last of them.</param>
    public NewsIndex With(ImmutableArray<IndexedUpdate> changed, long version)
    {
        var ids = changed.Select(it => it.Id).ToHashSet();
        IndexedUpdate[] replaced = [.. ids.Select(it => Items.GetValueOrDefault(it)).OfType<IndexedUpdate>()];
        var recent = changed
            .Reverse()
            .Where(it => it.LastChangedOrLeftAt is not null)
            .Concat(RecentlyChanged.Where(it => !ids.Contains(it.Id)));
        return this with
        {
            FeedVersion = version,
            Items = Items.SetItems(changed.Select(it => KeyValuePair.Create(it.Id, it))),
            RecentlyChanged = [.. recent.OrderByDescending(it => it.LastChangedOrLeftAt).Take(MaxRecent)],
            TagCounts = AdjustTagCounts(AdjustTagCounts(TagCounts, changed, sign: 1), replaced, sign: -1),
            Blocks = [.. RebuildBlocks(changed, replaced, ids)],
        };
    }

    private IEnumerable<ArrivalBlock> RebuildBlocks(
        ImmutableArray<IndexedUpdate> changed,
        IndexedUpdate[] replaced,
        HashSet<UpdateId> ids
    )
    {
        if (Blocks.IsEmpty)
        {
            return SplitIntoBlocks([.. changed.SelectMany(it => it.PossibleSelectionArrivals)]);
        }

        var added = changed.SelectMany(it => it.PossibleSelectionArrivals).ToLookup(BlockOf);
        var outdated = replaced.SelectMany(it => it.PossibleSelectionArrivals).Select(BlockOf).ToHashSet();
        return Blocks.SelectMany(block =>
            added.Contains(block) || outdated.Contains(block)
                ? SplitIntoBlocks([.. block.Arrivals.Where(it => !ids.Contains(it.Item.Id)), .. added[block]])
                : [block]
        );
    }

    private ArrivalBlock BlockOf(SelectionArrival arrival) =>
        Blocks.FirstOrDefault(it => it.Arrivals[0].SortKey.CompareTo(arrival.SortKey) <= 0) ?? Blocks[^1];

    /// <summary>
    /// Makes blocks of equal size, so that news imported into a full one does not split off a tiny block each time.
    /// </summary>
    private static IEnumerable<ArrivalBlock> SplitIntoBlocks(SelectionArrival[] arrivals)
    {
        var size = (arrivals.Length / ((arrivals.Length / ArrivalBlock.Capacity) + 1)) + 1;
        return arrivals.OrderBy(it => it.SortKey).Chunk(size).Select(it => new ArrivalBlock(it)).Reverse();
    }

    private static ImmutableDictionary<string, int> AdjustTagCounts(
        ImmutableDictionary<string, int> tags,
        IEnumerable<IndexedUpdate> items,
        int sign
    )
    {
        var labels = items
            .Where(it => !it.HasLeftFeed)
            .SelectMany(it => it.Labels)
            .Where(it => it.Label.Kind == LabelCriterion.Tag);
        foreach (var (tag, number) in labels.CountBy(it => it.Label.Value))
        {
            var count = tags.GetValueOrDefault(tag) + (sign * number);
            tags = count == 0 ? tags.Remove(tag) : tags.SetItem(tag, count);
        }

        return tags;
    }
}
