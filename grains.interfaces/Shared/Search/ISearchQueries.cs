using NetworkBackend.Selections;

namespace NetworkBackend.Search;

/// <summary>Full-text search across all types. Stateless; any key works.</summary>
[Alias("search-queries"), GrainKey('q', "search")]
public interface ISearchQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns matches that the caller may see, by relevance and then newest first; at most <paramref name="limit"/>. A
    /// query without any word has no matches. The kinds are those of <see cref="ThingKind"/>, and a language leaves out
    /// what has no text in it.
    /// </summary>
    [Alias("find")]
    Task<ImmutableArray<FoundThing>> ListMatches(
        Caller by,
        Selection selection,
        SearchCursor? after,
        int limit,
        CancellationToken cancellation
    );
}
