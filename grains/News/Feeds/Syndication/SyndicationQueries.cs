using System.Collections.Immutable;
using NetworkBackend.Selections;
using NetworkBackend.Selections.News;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds.Syndication;

/// <summary>Reads the entries and archives of RSS, Atom and JSON feeds.</summary>
[GrainType("syndication-queries"), StatelessWorker, Reentrant]
internal sealed class SyndicationQueries(
    FeedHistory history,
    FeedEntries stored,
    FeedPager pager,
    SyndicatedEntries entries,
    ArchivedEntries archived,
    NewsSelector news
) : Grain, ISyndicationQueries
{
    private const int MostChanges = 100;

    public async Task<SyndicatedPage> Read(FeedQuery query, FeedExtras extras, CancellationToken cancellation)
    {
        // The changes are read first. So the page has every change since the archive that it links to.
        var recent = query switch
        {
            { After: not null } => RecentChanges.None,
            { Selection.IsAll: true } => await SinceArchive(query.Feed, extras, cancellation),
            _ => await InSelection(query.Feed, query.Selection, extras, cancellation),
        };
        var (rows, next) = await pager.Page(query, withBodies: true, cancellation);
        var shown = await entries.Of([.. rows.UnionBy(recent.Rows, it => it.Entry.Update)], cancellation);
        return new(await entries.Named(query.Feed, cancellation), shown, recent.Gone, next, recent.At, recent.Archive);
    }

    public Task<DateTimeOffset?> LastModified(FeedId feed, CancellationToken cancellation) =>
        history.LastModified(feed, cancellation);

    public async Task<FeedDocument> Document(FeedId feed, int newest, CancellationToken cancellation)
    {
        var version = await history.Version(feed, cancellation);
        FeedQuery query = new(feed, Selection.All, After: null, newest);
        var page = await Read(query, FeedExtras.Tombstones | FeedExtras.ChangedSinceArchive, cancellation);
        return new(version, page.Changed, page.Entries, page.Gone, page.Next?.Place, page.Previous);
    }

    public async Task<FeedArchive?> Archive(FeedId feed, long number, CancellationToken cancellation)
    {
        var parts = FeedHistory.PartsBefore(await history.Version(feed, cancellation));
        if (number < 1 || number > parts || await history.PartAfter(feed, number - 1, cancellation) is not { } part)
        {
            return null;
        }

        var cleared = await history.Cleared(feed, number, cancellation);
        var (shown, gone) = await archived.Show(feed, part.Changes, cancellation);
        return new(new ArchiveLink(number, cleared), part.At, shown, gone, await Link(feed, number - 1, cancellation));
    }

    public async Task<SyndicatedEntry?> Entry(UpdateId update, CancellationToken cancellation) =>
        (await PublicUpdate(update, cancellation))?.Entry;

    public Task<PublicUpdate?> PublicUpdate(UpdateId update, CancellationToken cancellation) =>
        entries.PublicUpdate(update, cancellation);

    public async Task<ImmutableArray<SyndicatedEntry>> Page(
        FeedId feed,
        long before,
        int limit,
        CancellationToken cancellation
    ) =>
        await entries.Of(
            await stored.Below(new(feed, Selection.All, new(before), limit), withBodies: true, cancellation),
            cancellation
        );

    public async Task<SelectedDocument> Select(
        FeedId feed,
        Selection selection,
        UpdateCursor? before,
        int limit,
        CancellationToken cancellation
    )
    {
        FeedQuery query = new(feed, selection, new(Arrival: before), limit);
        var (rows, next) = await pager.ByArrival(query, withBodies: true, cancellation);
        return new(await entries.Of(rows, cancellation), next?.Arrival);
    }

    public async Task<SelectedChanges> Changes(
        FeedId feed,
        Selection selection,
        bool withChanged,
        CancellationToken cancellation
    )
    {
        var extras = withChanged ? FeedExtras.ChangedInSelection : FeedExtras.Tombstones;
        var recent = await InSelection(feed, selection, extras, cancellation);
        return new(await entries.Of(recent.Rows, cancellation), recent.Gone);
    }

    public Task<DateTimeOffset?> Changed(FeedId feed, CancellationToken cancellation) =>
        history.Changed(feed, cancellation);

    public Task<ImmutableArray<NamedFeed>> Named(FeedId? after, int limit, CancellationToken cancellation) =>
        entries.Named(after, limit, cancellation);

    public Task<DateTimeOffset?> NamedChanged(CancellationToken cancellation) => entries.NamedChanged(cancellation);

    public Task<NamedFeed> NameOf(FeedId feed, CancellationToken cancellation) => entries.Named(feed, cancellation);

    private async Task<RecentChanges> SinceArchive(FeedId feed, FeedExtras extras, CancellationToken cancellation)
    {
        var recent = RecentChanges.None with { At = await history.Changed(feed, cancellation) };
        if (extras == FeedExtras.None)
        {
            return recent;
        }

        var parts = FeedHistory.PartsBefore(await history.Version(feed, cancellation));
        var changes = (await history.PartAfter(feed, parts, cancellation))?.Changes ?? [];
        var changed = extras.HasFlag(FeedExtras.ChangedSinceArchive) ? changes.Where(it => !it.IsGone) : [];
        var rows = await stored.Of(feed, [.. changed.Select(it => it.Update)], withBodies: true, cancellation);
        return recent with
        {
            Rows = [.. rows.OrderByDescending(it => (it.Entry.Stands, it.Entry.Place))],
            Gone = await entries.Tombstones(
                [.. changes.Where(it => it.IsGone).Select(it => (it.Update, it.At))],
                cancellation
            ),
            Archive = await Link(feed, parts, cancellation),
        };
    }

    private async Task<RecentChanges> InSelection(
        FeedId feed,
        Selection selection,
        FeedExtras extras,
        CancellationToken cancellation
    )
    {
        if (extras == FeedExtras.None)
        {
            return RecentChanges.None;
        }

        var query = await news.Of(feed, selection, cancellation);
        var (inside, left) = await query.ClassifyRecent(cancellation);
        var changed = extras.HasFlag(FeedExtras.ChangedInSelection) ? inside.Where(it => it.Item.Changed > it.At) : [];
        return new(
            await pager.RowsOf(feed, [.. changed.Take(MostChanges)], withBodies: true, cancellation),
            await entries.Tombstones([.. left.Take(MostChanges).Select(it => (it.Id, it.Changed!.Value))], cancellation)
        );
    }

    private async Task<ArchiveLink?> Link(FeedId feed, long number, CancellationToken cancellation) =>
        number < 1 ? null : new(number, await history.Cleared(feed, number, cancellation));

    /// <summary>What a first page says besides its newest entries.</summary>
    private sealed record RecentChanges(
        ImmutableArray<EntryRow> Rows,
        ImmutableArray<Tombstone> Gone,
        DateTimeOffset? At = null,
        ArchiveLink? Archive = null
    )
    {
        public static RecentChanges None { get; } = new(Rows: [], Gone: []);
    }
}
