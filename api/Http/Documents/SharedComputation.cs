namespace NetworkBackend.Api.Http.Documents;

/// <summary>A result that takes seconds to compute, and never changes. All callers wait for one computation.</summary>
/// <remarks>Thread-safe. Unlike <see cref="Lazy{T}"/>, it tries again after a failure.</remarks>
internal sealed class SharedComputation<T>
{
    private readonly Lock _gate = new();
    private Task<T>? _computation;

    /// <summary>Cancellation ends only this caller's wait, so that the next caller need not begin again.</summary>
    public Task<T> GetOrCompute(Func<Task<T>> compute, CancellationToken cancellation)
    {
        lock (_gate)
        {
            if (_computation is null or { IsCompleted: true, IsCompletedSuccessfully: false })
            {
                _computation = Task.Run(compute, CancellationToken.None);
            }

            return _computation.WaitAsync(cancellation);
        }
    }
}
