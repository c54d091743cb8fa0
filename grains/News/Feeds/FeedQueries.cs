using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Selections;
using NetworkBackend.Selections.News;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Feeds;

[GrainType("feed-queries"), StatelessWorker, Reentrant]
internal sealed class FeedQueries(FeedEntries entries, NewsSelector news, IReadModel readModel, TimeProvider clock) : Grain, IFeedQueries
{
    public Task<ImmutableArray<FeedEntry>> Page(FeedId feed, long before, int limit, CancellationToken cancellation) =>
        entries.Below(feed, before, limit, cancellation);

    public async Task<SelectedEntries> Select(FeedId feed, Selection selection, UpdateCursor? before, int limit, CancellationToken cancellation)
    {
        var (arrivals, next) = await (await news.Of(feed, selection, cancellation)).Page(before, limit, cancellation);
        return new(await entries.Of(feed, [.. arrivals.Select(it => it.Item.Id)], cancellation), next);
    }

    public async Task<UpdateCursor?> CursorAt(FeedId feed, Selection selection, long place, CancellationToken cancellation)
    {
        var recorded = await readModel.Query(
            $"SELECT type, payload FROM journal WHERE stream = {FeedEntries.Stream(feed)} AND version = {place}",
            row => EventJson<FeedEvent>.Read(row.Text("type"), row.Text("payload")), cancellation);
        return recorded is [EntryJoined joined] ? (await news.Of(feed, selection, cancellation)).CursorOf(joined.Update) : null;
    }

    public async Task<ImmutableArray<FeedChange>> Changed(FeedId feed, long after, int limit, CancellationToken cancellation) =>
        [.. (await entries.ChangedSince(feed, after, limit, cancellation)).Select(
            it => new FeedChange(it.IsAway ? it.Entry with { Texts = [] } : it.Entry, it.IsAway))];

    public async Task<Wall> Wall(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var joint = await entries.Below(FeedId.Joint, long.MaxValue, IFeedQueries.JointOnWall, cancellation);
        var centres = await entries.NewestOfCentres(cancellation);
        return new(
            joint, [.. centres.Select(
                it => new WallCentre(it.Id, it.Profile.Name, it.Profile.Kind, it.Newest,
                    it.Newest is { } newest ? Oslo.DaysBetween(newest.Published, now) : null))]);
    }

    public Task<ImmutableArray<FeedSummary>> List(Caller by, string? after, int limit, CancellationToken cancellation)
    {
        var (start, count) = (after ?? "", (long)limit);
        var query = by switch
        {
            { IsOperator: true } when by.MayReadUpdates() => Statement.Of(
                $"SELECT id, version, count, last_entry FROM feed_row WHERE id > {start} ORDER BY id LIMIT {count}"),
            { Organisation: { } organisation, Role: >= Role.Reader } when by.MayReadUpdates() => Statement.Of($"""
                SELECT id, version, count, last_entry FROM feed_row WHERE id > {start} AND (members_of IS NULL OR EXISTS (
                  SELECT 1 FROM membership_row m WHERE m.network = members_of AND m.member = {organisation.Value} AND m.state = 'active'))
                ORDER BY id LIMIT {count}
                """),
            _ => Statement.Of($"SELECT id, version, count, last_entry FROM feed_row WHERE id > {start} AND members_of IS NULL ORDER BY id LIMIT {count}"),
        };
        return readModel.Query(
            query, row => new FeedSummary(new(row.Text("id")), row.Long("version"), row.Long("count"), row.TimeOrNull("last_entry")), cancellation);
    }

    public async Task<bool> MayRead(Caller by, FeedId feed, CancellationToken cancellation) => (feed.MembersOf, feed.Value.Split('/')) switch
    {
        ({ } network, _) => by.MayReadUpdates() && await Exists(network, cancellation) && (by.IsOperator || await IsMember(by, network, cancellation)),
        (_, ["centres", var centre]) => (await GrainFactory.CentreQueries.Missing([new(centre)], cancellation)).IsEmpty,
        (_, ["networks", var network]) => await Exists(new(network), cancellation),
        (_, ["topics", var topic]) => RecoveryTopic.Keys.Contains(topic),
        _ => true,
    };

    private async Task<bool> Exists(NetworkId network, CancellationToken cancellation) =>
        (await GrainFactory.NetworkQueries.Missing([network], cancellation)).IsEmpty;

    private async Task<bool> IsMember(Caller by, NetworkId network, CancellationToken cancellation) =>
        by is { Organisation: { } organisation, Role: >= Role.Reader } && await GrainFactory.NetworkQueries.IsMember([network], organisation, cancellation);
}
