namespace NetworkBackend.Tests.Journals;

/// <summary>An empty read model whose queries wait until it is opened.</summary>
internal sealed class HeldReadModel : IReadModel
{
    private readonly TaskCompletionSource _open = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _queries;

    /// <summary>How many have begun.</summary>
    public int Queries => Volatile.Read(ref _queries);

    public void Open() => _open.SetResult();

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
        Interlocked.Increment(ref _queries);
        await _open.Task.WaitAsync(cancellation);
        return [];
    }
}
