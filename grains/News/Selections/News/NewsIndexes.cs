using System.Collections.Concurrent;
using System.Globalization;
using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Selections.News;

/// <summary>
/// Keeps an index in this silo's memory for the feed of all public news, and one for each feed for members that is
/// selected from. Each use first reads what has changed in the feed, so it includes everything that was acknowledged.
/// Thread-safe.
/// </summary>
internal sealed class NewsIndexes(IReadModel readModel) : ISingleton, IDisposable
{
    private const long EntriesAtOnce = 5000;

    /// <summary>Keeps the places of the two sources of the public index apart.</summary>
    private const long PlacesOfMembers = 1L << 48;

    /// <summary>Separates labels and their parts. Tags are compared with single spaces, so no value has one.</summary>
    private const string Separator = "\n";

    private const string Query = """
        SELECT e.update_id AS id, e.place AS place, e.stands AS stands, e.seq AS seq, e.gone AS gone, u.published AS published,
          u.revision AS revision, u.redactions AS redactions, u.announced_activity AS activity,
          (SELECT j.at FROM journal j WHERE j.stream = @p1 AND j.version = e.place) AS joined,
          CASE WHEN e.seq > e.place THEN (SELECT j.at FROM journal j WHERE j.stream = @p1 AND j.version = e.seq) END AS changed,
          (SELECT m.id FROM member_row m WHERE m.id = u.owner) AS member,
          (SELECT string_agg(l.kind || @p4 || l.value || @p4 || l.since, @p4) FROM update_label l WHERE l.update_id = e.update_id) AS labels
        FROM (SELECT * FROM feed_entry WHERE feed = @p0 AND seq > @p2 ORDER BY seq LIMIT @p3) e JOIN update_row u ON u.id = e.update_id
        ORDER BY e.seq
        """;

    private readonly ConcurrentDictionary<FeedId, NewsIndex> _indexes = new();
    private readonly SemaphoreSlim _renewing = new(1);

    /// <summary>
    /// The index with the updates of a feed. A caller that gives up while it is first read leaves its progress to the
    /// next.
    /// </summary>
    public async Task<NewsIndex> GetCurrentIndex(FeedId feed, CancellationToken cancellation)
    {
        var indexed = feed.MembersOf is null ? FeedId.All : feed;
        var second = indexed == FeedId.All ? FeedId.OwnedByMembers : indexed;
        var versions = await readModel.Query(
            $"SELECT id, version FROM feed_row WHERE id IN ({indexed.Value}, {second.Value})",
            row => (Feed: new FeedId(row.Text("id")), Version: row.Long("version")),
            cancellation
        );
        foreach (var (source, needed) in versions)
        {
            await AdvanceIndexToVersion(indexed, source, needed, cancellation);
        }

        return CachedIndexOf(indexed);
    }

    public void Dispose() => _renewing.Dispose();

    private async Task AdvanceIndexToVersion(FeedId indexed, FeedId source, long needed, CancellationToken cancellation)
    {
        while (IndexedVersionOf(CachedIndexOf(indexed), source) < needed)
        {
            await _renewing.WaitAsync(cancellation);
            try
            {
                var knownIndex = CachedIndexOf(indexed);
                _indexes[indexed] =
                    IndexedVersionOf(knownIndex, source) < needed
                        ? await ApplyNextFeedChanges(knownIndex, source, needed, cancellation)
                        : knownIndex;
            }
            finally
            {
                _renewing.Release();
            }
        }
    }

    private static long IndexedVersionOf(NewsIndex index, FeedId source) =>
        source == FeedId.OwnedByMembers ? index.MembersFeedVersion : index.FeedVersion;

    private NewsIndex CachedIndexOf(FeedId feed) => _indexes.GetValueOrDefault(feed, NewsIndex.Empty);

    private async Task<NewsIndex> ApplyNextFeedChanges(
        NewsIndex knownIndex,
        FeedId feed,
        long needed,
        CancellationToken cancellation
    )
    {
        Dictionary<NewsLabel, NewsLabel> shared = [];
        var rows = await readModel.Query(
            new Statement(
                Query,
                [
                    feed.Value,
                    FeedEntries.StreamNameOf(feed),
                    IndexedVersionOf(knownIndex, feed),
                    EntriesAtOnce,
                    Separator,
                ]
            ),
            row =>
                (
                    Version: row.Long("seq"),
                    IsOfMember: row.TextOrNull("member") is not null,
                    Item: ReadNewsItem(row, shared).WithPublishedByAnyCentreLabel()
                ),
            cancellation
        );
        var version = rows.IsEmpty ? needed : rows[^1].Version;
        if (feed == FeedId.OwnedByMembers)
        {
            var items = rows.Select(it =>
                it.Item with
                {
                    FeedVersionAtJoining = PlacesOfMembers + it.Item.FeedVersionAtJoining,
                    IsOwnedByMember = true,
                }
            );
            return knownIndex.With([.. items], knownIndex.FeedVersion) with { MembersFeedVersion = version };
        }

        // A member's update enters and leaves the feed of all with its centres. The second source always has it.
        return knownIndex.With(
            [.. rows.Where(it => feed != FeedId.All || !it.IsOfMember).Select(it => it.Item)],
            version
        );
    }

    private static IndexedUpdate ReadNewsItem(IRow row, Dictionary<NewsLabel, NewsLabel> shared)
    {
        var place = row.Long("place");
        var published = row.Time("published");
        var isOld = FeedSortKey.IsSortedByPublicationDate(row.Long("stands"), place);
        var joined = isOld ? published.UtcTicks : Math.Max(published.UtcTicks, row.Time("joined").UtcTicks);
        var labels = (row.TextOrNull("labels")?.Split(Separator) ?? [])
            .Chunk(3)
            .ToLookup(it => it[0].StartsWith(UpdateLabels.Former, StringComparison.Ordinal));
        LabelWithStartTime[] ofNews = row.TextOrNull("activity") is null
            ? [new(NewsLabel.NotActivityAnnouncement, joined)]
            : [];
        return new(new UpdateId(row.Text("id")), place, published, joined)
        {
            Labels =
            [
                .. from parts in labels[false]
                where UpdateLabels.IsSelectable(parts[0])
                let since = isOld ? 0 : long.Parse(parts[2], CultureInfo.InvariantCulture)
                select new LabelWithStartTime(Shared(new NewsLabel(parts[0], parts[1])), Math.Max(joined, since)),
                .. ofNews,
            ],
            FormerLabels =
            [
                .. labels[true].Select(it => Shared(new NewsLabel(it[0][UpdateLabels.Former.Length..], it[1]))),
            ],
            LastChangedOrLeftAt = row.TimeOrNull("changed"),
            HasLeftFeed = row.Bool("gone"),
            HasHadOtherTexts = row.Long("revision") > 1 || row.Text("redactions") != "[]",
        };

        NewsLabel Shared(NewsLabel label) => shared.TryAdd(label, label) ? label : shared[label];
    }
}
