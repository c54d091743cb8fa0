namespace NetworkBackend.Sources;

/// <summary>Lists sources. Stateless; any key works.</summary>
[Alias("source-queries"), GrainKey('q', "sources")]
public interface ISourceQueries : IGrainWithStringKey
{
    /// <summary>Returns a centre's sources by id, at most <paramref name="limit"/>. For its staff.</summary>
    [Alias("list")]
    Task<Outcome<ImmutableArray<SourceView>>> List(
        Caller by,
        OrganisationId centre,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns a source's posts that staff must withdraw or keep, newest first. Only its centre's staff get any.
    /// </summary>
    [Alias("list-posts-to-review")]
    Task<ImmutableArray<PostToReview>> ListPostsToReview(Caller by, SourceId source, CancellationToken cancellation);

    /// <summary>
    /// Asks a website for the feed of news that belongs to an address, and refuses one that has none.
    /// It stores nothing. For the centre's editors.
    /// </summary>
    [Alias("find-feed"), ResponseTimeout("00:00:40")]
    Task<Outcome<FoundFeed>> GetDiscoveredFeed(Caller by, FeedSearch search, CancellationToken cancellation);
}
