using NetworkBackend.Agendas;
using NetworkBackend.Feeds;
using NetworkBackend.Selections.News;
using Orleans.Concurrency;

namespace NetworkBackend.Selections;

[GrainType("tag-queries"), StatelessWorker, Reentrant]
internal sealed class TagQueries(NewsIndexes indexes, AgendaSourcesCopy copy) : Grain, ITagQueries
{
    public async Task<ImmutableArray<TagUse>> List(string? after, int limit, CancellationToken cancellation)
    {
        var news = (await indexes.GetCurrentIndex(FeedId.All, cancellation)).TagCounts;
        var sources = await copy.CurrentDirectory(cancellation);
        var agenda = sources
            .Offerings.Select(it => it.View.Facts.Tags)
            .Concat(sources.Activities.Select(it => it.View.Profile.Tags))
            .SelectMany(tags => (tags ?? []).Select(SuggestedTag.KeyOf).Distinct())
            .CountBy(it => it)
            .ToDictionary();
        return
        [
            .. news
                .Keys.Union(agenda.Keys)
                .Where(it => string.CompareOrdinal(it, after ?? "") > 0)
                .Order(StringComparer.Ordinal)
                .Take(limit)
                .Select(it => new TagUse(it, news.GetValueOrDefault(it), agenda.GetValueOrDefault(it))),
        ];
    }
}
