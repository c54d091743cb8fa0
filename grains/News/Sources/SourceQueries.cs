using NetworkBackend.Html.Converting;
using NetworkBackend.Sources.Finding;
using Orleans.Concurrency;

namespace NetworkBackend.Sources;

/// <summary>Lists a centre's sources and their posts to review, and finds the feeds of websites.</summary>
[GrainType("source-queries"), StatelessWorker, Reentrant]
internal sealed class SourceQueries(IReadModel readModel, ImportedPosts posts, FeedFinder finder)
    : Grain,
        ISourceQueries
{
    public async Task<Outcome<ImmutableArray<SourceView>>> List(
        Caller by,
        OrganisationId centre,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(centre))
        {
            return SourceRefusals.ListOfOthers;
        }

        return await readModel.Query(
            $"SELECT id, version, data FROM source_row WHERE centre = {centre.Value} AND id > {after ?? ""} ORDER BY id LIMIT {(long)limit}",
            row => JournalJson.Read<Source>(row.Text("data")).ToView(new SourceId(row.Text("id")), row.Long("version")),
            cancellation
        );
    }

    public async Task<ImmutableArray<PostToReview>> ListPostsToReview(
        Caller by,
        SourceId source,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            $"SELECT data FROM source_row WHERE id = {source.Value}",
            row => JournalJson.Read<Source>(row.Text("data")),
            cancellation
        );
        return rows is [{ Review: { } review } state] && state.CheckVisible(by) is null
            ? await posts.ReadLive(review.Undecided, cancellation)
            : [];
    }

    public async Task<Outcome<FoundFeed>> GetDiscoveredFeed(
        Caller by,
        FeedSearch search,
        CancellationToken cancellation
    )
    {
        var address = TypedLinks.RemoveReaders(search.Address);
        var refusal = by.MayEditFor(search.Centre) ? Source.CheckAddress(address) : SourceRefusals.NotYours;
        if (refusal is not null)
        {
            return refusal;
        }

        return await finder.Find(new Uri(address), cancellation);
    }
}
