using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Networks;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds;

/// <summary>Reads feeds and the wall from the read model.</summary>
[GrainType("feed-queries"), StatelessWorker, Reentrant]
internal sealed class FeedQueries(
    FeedEntries entries,
    FeedPager pager,
    IReadModel readModel,
    Diagnostics diagnostics,
    TimeProvider clock
) : Grain, IFeedQueries
{
    public async Task<FeedPage> GetPage(FeedQuery query, CancellationToken cancellation)
    {
        if (query is { Selection.IsAll: true, After: null, WithoutActivities: false })
        {
            var window = await entries.ReadNewestAndPinnedEntries(query.Feed, query.Limit, cancellation);
            diagnostics.ReportFeedVersion(query.Feed.Value, window.Version);
            var olderCursor = window.IsWhole ? null : new FeedCursor(window.Entries[^1].Place);
            return new(window.Entries, olderCursor, window.Version, window.Pinned);
        }

        var version = await FeedVersionIfPageIsRecent(query, cancellation);
        var (rows, next) = await pager.ReadPage(query, withBodies: false, cancellation);
        return new([.. rows.Select(it => it.Entry)], next, version, Pinned: []);
    }

    public Task<ImmutableArray<FeedEntry>> ListEntries(
        FeedId feed,
        long before,
        int limit,
        CancellationToken cancellation
    ) => entries.ListOlderEntries(feed, before, limit, cancellation);

    public async Task<SelectedEntries> ListBySelection(
        FeedId feed,
        Selection selection,
        UpdateCursor? before,
        int limit,
        CancellationToken cancellation
    )
    {
        FeedQuery query = new(feed, selection, new FeedCursor(Arrival: before), limit);
        var (rows, next) = await pager.ReadPageByArrival(query, withBodies: false, cancellation);
        return new([.. rows.Select(it => it.Entry)], next?.Arrival);
    }

    public async Task<ImmutableArray<FeedChange>> ListChanges(
        FeedId feed,
        long after,
        int limit,
        CancellationToken cancellation
    ) =>
        [
            .. (await entries.ChangedSince(feed, after, limit, cancellation)).Select(row => new FeedChange(
                row.HasLeftFeed ? row.Entry with { Texts = [] } : row.Entry,
                row.HasLeftFeed
            )),
        ];

    public Task<ImmutableArray<FeedEntry>> ListNewestWithoutActivities(
        ImmutableArray<FeedId> feeds,
        int limit,
        CancellationToken cancellation
    ) => entries.NewestWithoutActivities(feeds, limit, cancellation);

    public async Task<Wall> GetFrontPage(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var joint = await entries.ListOlderEntries(FeedId.Joint, long.MaxValue, IFeedQueries.JointOnWall, cancellation);
        var centres = await entries.CentresWithNewestEntry(cancellation);
        return new(
            joint,
            [
                .. centres.Select(centre => new WallCentre(
                    centre.Id,
                    centre.Profile.Name,
                    centre.Profile.Kind,
                    centre.Newest,
                    centre.Newest is { } newest ? Oslo.CountMidnightsBetween(newest.Published, now) : null
                )),
            ]
        );
    }

    public Task<ImmutableArray<FeedSummary>> List(Caller by, string? after, int limit, CancellationToken cancellation)
    {
        var start = after ?? "";
        var count = (long)limit;
        var query = by switch
        {
            { IsOperator: true } when by.MayReadUpdates() => Statement.Of(
                $"SELECT id, version, count, last_entry FROM feed_row WHERE id > {start} AND id <> {FeedId.OwnedByMembers.Value} ORDER BY id LIMIT {count}"
            ),
            { Organisation: { } organisation, Role: >= Role.Reader } when by.MayReadUpdates() => Statement.Of(
                $"""
                SELECT id, version, count, last_entry FROM feed_row WHERE id > {start} AND id <> {FeedId.OwnedByMembers.Value} AND (members_of IS NULL OR EXISTS (
                  SELECT 1 FROM membership_row m WHERE m.network = members_of AND m.member = {organisation.Value} AND m.state = 'active'))
                ORDER BY id LIMIT {count}
                """
            ),
            _ => new Statement(
                $"""
                SELECT id, version, count, last_entry FROM feed_row
                WHERE id > @p0 AND id <> @p1 AND {Conditions.WithoutIndex("members_of IS NULL")} ORDER BY id LIMIT @p2
                """,
                [start, FeedId.OwnedByMembers.Value, count]
            ),
        };
        return readModel.Query(
            query,
            row => new FeedSummary(
                new(row.Text("id")),
                row.Long("version"),
                row.Long("count"),
                row.TimeOrNull("last_entry")
            ),
            cancellation
        );
    }

    public async Task<bool> CanRead(Caller by, FeedId feed, CancellationToken cancellation) =>
        (feed.MembersOf, feed.Value.Split('/')) switch
        {
            ({ } network, _) => by.MayReadUpdates()
                && await NetworkExists(network, cancellation)
                && (by.IsOperator || await IsMember(by, network, cancellation)),
            (_, ["centres", var centre]) => await GrainFactory.CentreQueries.ListUnknownIds([new(centre)], cancellation)
                is [],
            (_, ["members", var member]) => !(await GrainFactory.MembersAmong([new(member)], cancellation)).IsEmpty,
            (_, ["networks", var network]) => await NetworkExists(new NetworkId(network), cancellation),
            (_, ["topics", var topic]) => RecoveryTopic.Keys.Contains(topic),
            _ => true,
        };

    /// <summary>Older pages have no version, so that their ETags stay when news is published.</summary>
    private async Task<long?> FeedVersionIfPageIsRecent(FeedQuery query, CancellationToken cancellation)
    {
        if (query is not { Selection.IsAll: true, WithoutActivities: false, After.Place: { } place })
        {
            return null;
        }

        var newest = await entries.NewestEntryPlaces(query.Feed, IFeedGrain.WindowSize + 1, cancellation);
        var first = newest.IndexOf(place) + 1;
        var end = Math.Min(first + query.Limit, newest.Length);
        return first > 0 && end <= IFeedGrain.WindowSize
            ? (await entries.ReadVersionAndCount(query.Feed, cancellation)).Version
            : null;
    }

    private async Task<bool> NetworkExists(NetworkId network, CancellationToken cancellation) =>
        (await GrainFactory.NetworkQueries.ListUnknownIds([network], cancellation)).IsEmpty;

    private async Task<bool> IsMember(Caller by, NetworkId network, CancellationToken cancellation) =>
        by is { Organisation: { } organisation, Role: >= Role.Reader }
        && await GrainFactory.NetworkQueries.IsMember([network], organisation, cancellation);
}
