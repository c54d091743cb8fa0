using System.Diagnostics;

namespace NetworkBackend.Silo.Storage.Appending;

/// <summary>Something to write, and the caller who waits for it.</summary>
internal abstract class WriteItem
{
    private const int Waiting = 0;
    private const int Taken = 1;
    private const int Withdrawn = 2;
    private readonly TaskCompletionSource<AppendResult> _done = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _state = Waiting;

    /// <summary>The span of the caller.</summary>
    public ActivityContext? CallerTraceContext { get; } = Activity.Current?.Context;

    /// <summary>
    /// The result. The caller can cancel until the item is in a batch; after that it is written anyway.
    /// </summary>
    public async Task<AppendResult> WaitForResult(CancellationToken cancellation)
    {
        await using var withdrawal = cancellation.Register(() =>
        {
            if (Interlocked.CompareExchange(ref _state, Withdrawn, Waiting) == Waiting)
            {
                _done.TrySetCanceled(cancellation);
            }
        });
        return await _done.Task;
    }

    public bool TryTakeForBatch() => Interlocked.CompareExchange(ref _state, Taken, Waiting) == Waiting;

    public void Complete(AppendResult result) => _done.TrySetResult(result);

    public void Fail(Exception error) => _done.TrySetException(error);
}

internal sealed class AppendItem(AppendRequest request) : WriteItem
{
    public AppendRequest Request => request;
}

/// <summary>A single statement that joins a commit. It must be safe to repeat.</summary>
internal sealed class StatementItem(Statement statement) : WriteItem
{
    public Statement Statement => statement;
}
