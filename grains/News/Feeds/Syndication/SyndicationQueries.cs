using NetworkBackend.Selections;
using NetworkBackend.Selections.News;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>Reads the entries and archives of RSS, Atom and JSON feeds.</summary>
[GrainType("syndication-queries"), StatelessWorker, Reentrant]
internal sealed class SyndicationQueries(
    FeedHistory history,
    FeedEntries storedEntries,
    FeedPager pager,
    SyndicatedEntries entries,
    ArchivedEntries archived,
    NewsSelector news
) : Grain, ISyndicationQueries
{
    private const int MaxChanges = 100;

    public async Task<SyndicatedPage> GetPage(FeedQuery query, FeedExtras extras, CancellationToken cancellation)
    {
        // The changes are read first. So the page has every change since the archive that it links to.
        var recent = query switch
        {
            { After: not null } => FirstPageExtras.None,
            { Selection.IsAll: true } => await ChangesSinceLastArchive(query.Feed, extras, cancellation),
            _ => await ChangesInSelection(query.Feed, query.Selection, extras, cancellation),
        };
        var (rows, next) = await pager.ReadPage(query, withBodies: true, cancellation);
        var shownEntries = await entries.AddNames([.. rows.UnionBy(recent.Rows, it => it.Entry.Update)], cancellation);
        return new(
            await entries.ReadFeedNames(query.Feed, cancellation),
            shownEntries,
            recent.Tombstones,
            next,
            recent.ChangedAt,
            recent.LatestArchiveLink
        );
    }

    public Task<DateTimeOffset?> GetLastModified(FeedId feed, CancellationToken cancellation) =>
        history.LastModified(feed, cancellation);

    public async Task<FeedDocument> GetSubscriptionDocument(FeedId feed, int newest, CancellationToken cancellation)
    {
        var version = await history.ReadVersion(feed, cancellation);
        FeedQuery query = new(feed, Selection.All, After: null, newest);
        var page = await GetPage(query, FeedExtras.Tombstones | FeedExtras.ChangedSinceArchive, cancellation);
        return new(version, page.Changed, page.Entries, page.Gone, page.Next?.Place, page.Previous);
    }

    public async Task<FeedArchive?> GetArchive(FeedId feed, long number, CancellationToken cancellation)
    {
        var parts = FeedHistory.CountCompleteArchiveParts(await history.ReadVersion(feed, cancellation));
        if (
            number < 1
            || number > parts
            || await history.ReadNextArchivePart(feed, number - 1, cancellation) is not { } part
        )
        {
            return null;
        }

        var cleared = await history.LastRemovalVersion(feed, number, cancellation);
        var (shownEntries, gone) = await archived.ReadEntriesAndTombstones(feed, part.Changes, cancellation);
        return new(
            new ArchiveLink(number, cleared),
            part.At,
            shownEntries,
            gone,
            await ArchiveLinkTo(feed, number - 1, cancellation)
        );
    }

    public async Task<SyndicatedEntry?> GetEntry(UpdateId update, CancellationToken cancellation) =>
        (await GetPublicUpdate(update, cancellation))?.Entry;

    public Task<PublicUpdate?> GetPublicUpdate(UpdateId update, CancellationToken cancellation) =>
        entries.FindPublicUpdate(update, cancellation);

    public Task<ImmutableArray<NamedFeed>> ListNamedFeeds(FeedId? after, int limit, CancellationToken cancellation) =>
        entries.ReadFeedNames(after, limit, cancellation);

    public Task<DateTimeOffset?> GetNamedFeedsLastModified(CancellationToken cancellation) =>
        entries.FeedNamesChangedAt(cancellation);

    public Task<NamedFeed> GetNamedFeed(FeedId feed, CancellationToken cancellation) =>
        entries.ReadFeedNames(feed, cancellation);

    private async Task<FirstPageExtras> ChangesSinceLastArchive(
        FeedId feed,
        FeedExtras extras,
        CancellationToken cancellation
    )
    {
        var recent = FirstPageExtras.None with { ChangedAt = await history.LastEventTime(feed, cancellation) };
        if (extras == FeedExtras.None)
        {
            return recent;
        }

        var parts = FeedHistory.CountCompleteArchiveParts(await history.ReadVersion(feed, cancellation));
        var part = await history.ReadNextArchivePart(feed, parts, cancellation);
        var changes = part?.Changes ?? [];
        var changed = changes
            .Where(it => !it.HasLeftFeed)
            .Select(it => it.Update)
            .Union(part?.WithChangedPicture ?? []);
        var rows = await storedEntries.ListByUpdates(
            feed,
            extras.HasFlag(FeedExtras.ChangedSinceArchive) ? [.. changed] : [],
            withBodies: true,
            cancellation
        );
        return recent with
        {
            Rows = [.. rows.OrderByDescending(it => (it.Entry.Stands, it.Entry.Place))],
            Tombstones = await entries.BuildTombstones(
                [.. changes.Where(it => it.HasLeftFeed).Select(it => (it.Update, it.At))],
                cancellation
            ),
            LatestArchiveLink = await ArchiveLinkTo(feed, parts, cancellation),
        };
    }

    private async Task<FirstPageExtras> ChangesInSelection(
        FeedId feed,
        Selection selection,
        FeedExtras extras,
        CancellationToken cancellation
    )
    {
        if (extras == FeedExtras.None)
        {
            return FirstPageExtras.None;
        }

        var query = await news.PrepareQuery(feed, selection, cancellation);
        var (inside, left) = await query.SplitRecentChangesByMembership(cancellation);
        var changed = extras.HasFlag(FeedExtras.ChangedInSelection)
            ? inside.Where(it => it.Item.LastChangedOrLeftAt > it.At)
            : [];
        return new(
            await pager.ReadRowsForArrivals(feed, [.. changed.Take(MaxChanges)], withBodies: true, cancellation),
            await entries.BuildTombstones(
                [.. left.Take(MaxChanges).Select(it => (it.Id, it.LastChangedOrLeftAt!.Value))],
                cancellation
            )
        );
    }

    private async Task<ArchiveLink?> ArchiveLinkTo(FeedId feed, long number, CancellationToken cancellation) =>
        number < 1 ? null : new(number, await history.LastRemovalVersion(feed, number, cancellation));

    /// <summary>What a first page says besides its newest entries.</summary>
    private sealed record FirstPageExtras(
        ImmutableArray<EntryRow> Rows,
        ImmutableArray<Tombstone> Tombstones,
        DateTimeOffset? ChangedAt = null,
        ArchiveLink? LatestArchiveLink = null
    )
    {
        public static FirstPageExtras None { get; } = new(Rows: [], Tombstones: []);
    }
}
