using NetworkBackend.Search;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Gives searches half of the connections at most, so that slow ones stop no other read. Thread-safe.
/// </summary>
internal sealed class LimitedSearchIndex(IDatabase database) : ISearchIndex
{
    private readonly SearchIndex _index = new(database);

    /// <summary>Lazy, because the pool gets its size when the database is opened.</summary>
    private readonly Lazy<SemaphoreSlim> _connections = new(() => new(Math.Max(1, database.MaxConcurrentReads / 2)));

    public Task<ImmutableArray<T>> Find<T>(
        Clause match,
        SearchRange range,
        int limit,
        Func<IRow, T> view,
        CancellationToken cancellation
    ) => RunThrottled(() => _index.Find(match, range, limit, view, cancellation), cancellation);

    public Task<ImmutableArray<string>> MatchingIdsAmong(
        Clause match,
        ThingKind kind,
        IReadOnlyCollection<string> ids,
        CancellationToken cancellation
    ) => RunThrottled(() => _index.MatchingIdsAmong(match, kind, ids, cancellation), cancellation);

    private async Task<T> RunThrottled<T>(Func<Task<T>> search, CancellationToken cancellation)
    {
        await _connections.Value.WaitAsync(cancellation);
        try
        {
            return await search();
        }
        finally
        {
            _connections.Value.Release();
        }
    }
}
