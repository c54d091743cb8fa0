using System.Collections.Immutable;
using NetworkBackend.Selections;
using NetworkBackend.Selections.News;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds.Syndication;

[GrainType("syndication-queries"), StatelessWorker, Reentrant]
internal sealed class SyndicationQueries(FeedHistory history, SyndicatedEntries entries, ArchivedEntries archived, NewsSelector news)
    : Grain, ISyndicationQueries
{
    private const int MostChanges = 100;

    public async Task<FeedDocument> Document(FeedId feed, int newest, CancellationToken cancellation)
    {
        // The version is read first. So the document is at least as new as it says, and has every change since the archive that it links to.
        var version = await history.Version(feed, cancellation);
        var parts = FeedHistory.PartsBefore(version);
        var part = await history.PartAfter(feed, parts, cancellation);
        ImmutableArray<EntryChange> changes = part?.Changes ?? [];
        var found = await entries.Below(feed, long.MaxValue, newest + 1, cancellation);
        var shown = found[..Math.Min(newest, found.Length)];
        var changed = await entries.Of(feed, [.. changes.Where(it => !it.IsGone).Select(it => it.Update).Except(shown.Select(it => it.Update))], cancellation);
        return new(
            version,
            part?.At ?? (parts > 0 ? (await history.PartAfter(feed, parts - 1, cancellation))?.At : null),
            [.. shown.Concat(changed).OrderByDescending(it => (it.Stands, it.Place))],
            await entries.Tombstones([.. changes.Where(it => it.IsGone).Select(it => (it.Update, it.At))], cancellation),
            found.Length > newest ? shown[^1].Place : null,
            await Link(feed, parts, cancellation));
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
        return new(new(number, cleared), part.At, shown, gone, await Link(feed, number - 1, cancellation));
    }

    public async Task<SyndicatedEntry?> Entry(UpdateId update, CancellationToken cancellation) =>
        (await entries.Of(FeedId.All, [update], cancellation)).FirstOrDefault();

    public Task<ImmutableArray<SyndicatedEntry>> Page(FeedId feed, long before, int limit, CancellationToken cancellation) =>
        entries.Below(feed, before, limit, cancellation);

    public async Task<SelectedDocument> Select(FeedId feed, Selection selection, UpdateCursor? before, int limit, CancellationToken cancellation)
    {
        var (arrivals, next) = await (await news.Of(feed, selection, cancellation)).Page(before, limit, cancellation);
        return new(await EntriesOf(feed, arrivals, cancellation), next);
    }

    public async Task<SelectedChanges> Changes(FeedId feed, Selection selection, bool withChanged, CancellationToken cancellation)
    {
        var query = await news.Of(feed, selection, cancellation);
        var (inside, left) = await query.ClassifyRecent(cancellation);
        return new(
            withChanged ? await EntriesOf(feed, [.. inside.Where(it => it.Item.Changed > it.At).Take(MostChanges)], cancellation) : [],
            await entries.Tombstones([.. left.Take(MostChanges).Select(it => (it.Id, it.Changed!.Value))], cancellation));
    }

    public Task<DateTimeOffset?> Changed(FeedId feed, CancellationToken cancellation) => history.Changed(feed, cancellation);

    public Task<ImmutableArray<NamedFeed>> Named(FeedId? after, int limit, CancellationToken cancellation) => entries.Named(after, limit, cancellation);

    public Task<DateTimeOffset?> NamedChanged(CancellationToken cancellation) => entries.NamedChanged(cancellation);

    public Task<NamedFeed> NameOf(FeedId feed, CancellationToken cancellation) => entries.Named(feed, cancellation);

    private async Task<ImmutableArray<SyndicatedEntry>> EntriesOf(FeedId feed, ImmutableArray<Arrival> arrivals, CancellationToken cancellation)
    {
        var found = await entries.Of(feed, [.. arrivals.Select(it => it.Item.Id)], cancellation);
        return [.. arrivals.Join(found, it => it.Item.Id, it => it.Update, (arrival, entry) => entry with { Joined = arrival.At })];
    }

    private async Task<ArchiveLink?> Link(FeedId feed, long number, CancellationToken cancellation) =>
        number < 1 ? null : new(number, await history.Cleared(feed, number, cancellation));
}
