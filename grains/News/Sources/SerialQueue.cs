namespace NetworkBackend.Sources;

/// <summary>Runs tasks of a reentrant grain one after another, in the order of the calls.</summary>
internal sealed class SerialQueue
{
    /// <summary>Completes when all tasks so far have ended. Never fails.</summary>
    public Task Completion { get; private set; } = Task.CompletedTask;

    /// <summary>The number of tasks that have not ended.</summary>
    public int Count { get; private set; }

    public async Task<T> RunAfterEarlierWork<T>(Func<Task<T>> work)
    {
        var before = Completion;
        var done = new TaskCompletionSource();
        Completion = done.Task;
        Count++;
        await before;
        try
        {
            return await work();
        }
        finally
        {
            Count--;
            done.SetResult();
        }
    }
}
