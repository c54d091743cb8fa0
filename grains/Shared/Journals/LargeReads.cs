namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Runs the queries for the content of files and pictures, a few at a time in each silo. Many downloads then neither
/// take all connections from pages and lists, nor fill the memory with rows. Only reads wait here, so nothing waits
/// behind a write.
/// </summary>
internal sealed class LargeReads(IReadModel readModel) : ISingleton, IDisposable
{
    /// <summary>Half of the connections for reading on SQLite, and a quarter on PostgreSQL.</summary>
    public const int AtOnce = 8;

    private readonly SemaphoreSlim _free = new(AtOnce);

    public Task<ImmutableArray<T>> Query<T>(
        FormattableString sql,
        Func<IRow, T> view,
        CancellationToken cancellation
    ) => Query(Statement.Of(sql), view, cancellation);

    public async Task<ImmutableArray<T>> Query<T>(
        Statement statement,
        Func<IRow, T> view,
        CancellationToken cancellation
    )
    {
        await _free.WaitAsync(cancellation);
        try
        {
            return await readModel.Query(statement, view, cancellation);
        }
        finally
        {
            _free.Release();
        }
    }

    public void Dispose() => _free.Dispose();
}
