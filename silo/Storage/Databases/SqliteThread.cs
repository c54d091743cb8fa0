using System.Collections.Concurrent;

namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// One thread for all writes. SQLite blocks the calling thread during a disk sync, which should not be one of the
/// thread pool.
/// </summary>
internal sealed class SqliteThread : IAsyncDisposable
{
    private readonly BlockingCollection<Action> _work = [];
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public SqliteThread()
    {
        var thread = new Thread(RunQueuedWork) { IsBackground = true, Name = "sqlite-writer" };
        thread.Start();
    }

    public Task<T> RunOnThread<T>(Func<T> action)
    {
        var done = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        _work.Add(() =>
        {
            try
            {
                done.SetResult(action());
            }
            catch (Exception error)
            {
                done.SetException(error);
            }
        });
        return done.Task;
    }

    public async ValueTask DisposeAsync()
    {
        _work.CompleteAdding();
        await _ended.Task;
        _work.Dispose();
    }

    private void RunQueuedWork()
    {
        foreach (var action in _work.GetConsumingEnumerable())
        {
            action();
        }

        _ended.SetResult();
    }
}
