using System.Runtime.InteropServices;

namespace NetworkBackend.Api.Streams;

/// <summary>
/// The latest events of a stream. They are read once for all clients of this gateway and kept for a while, so that
/// clients that are nearly up to date are served from memory. Each client keeps its own position. Thread-safe.
/// </summary>
internal abstract class StreamTail(ILogger<StreamTail> log) : IDisposable
{
    /// <summary>The maximum number of events to read at once.</summary>
    protected const int Batch = 100;

    private const int Kept = 1000;
    private static readonly TimeSpan pause = TimeSpan.FromMilliseconds(250);
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _gate = new();
    private readonly List<Frame> _frames = [];
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _start;
    private long _head;

    /// <summary>The number of clients. Managed by <see cref="Tails"/>.</summary>
    public int ClientCount { get; set; }

    /// <summary>The sequence number of the last event that was read.</summary>
    public async Task<long> GetLastReadSequence(CancellationToken cancellation)
    {
        await _begun.Task.WaitAsync(cancellation);
        lock (_gate)
        {
            return _head;
        }
    }

    /// <summary>Starts reading in the background, until the instance is disposed.</summary>
    public void StartReading()
    {
        // Keeps the background loop out of the trace of the request that started it.
        using (ExecutionContext.SuppressFlow())
        {
            _ = Task.Run(() => RunReadLoop(_stopping.Token));
        }
    }

    /// <summary>
    /// The events after a position, in order: empty if there are none, null if they are no longer in memory.
    /// </summary>
    public ImmutableArray<Frame>? BufferedEventsAfter(long seq)
    {
        lock (_gate)
        {
            if (seq < _start)
            {
                return null;
            }

            var from = _frames.Count;
            while (from > 0 && _frames[from - 1].Seq > seq)
            {
                from--;
            }

            return from == _frames.Count ? [] : [.. CollectionsMarshal.AsSpan(_frames)[from..]];
        }
    }

    /// <summary>Completes when there are events after a position.</summary>
    public Task WaitForEventsAfter(long seq)
    {
        lock (_gate)
        {
            return _head > seq ? Task.CompletedTask : _changed.Task;
        }
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    /// <summary>The sequence number of the last stored event.</summary>
    public abstract Task<long> GetLastStoredSequence(CancellationToken cancellation);

    /// <summary>Reads up to <see cref="Batch"/> stored events after a position, in order.</summary>
    public abstract Task<ImmutableArray<Frame>> ReadStoredEvents(long after, CancellationToken cancellation);

    /// <summary>Completes when there may be new events.</summary>
    protected abstract Task WaitForPossibleNewEvents(CancellationToken cancellation);

    private async Task RunReadLoop(CancellationToken stopping)
    {
        var isLost = false;
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                if (!_begun.Task.IsCompleted)
                {
                    var end = await GetLastStoredSequence(stopping);
                    lock (_gate)
                    {
                        _start = _head = end;
                    }

                    _begun.SetResult();
                }

                var frames = await ReadStoredEvents(_head, stopping);
                Add(frames);
                if (frames.Length < Batch)
                {
                    await WaitForPossibleNewEvents(stopping);
                }

                isLost = false;
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                if (!stopping.IsCancellationRequested && !isLost)
                {
                    isLost = true;
                    StreamLogMessages.Lost(log, e);
                }

                // Nothing signals when the silo is reachable again. This retries until the last reader has left.
                await Task.Delay(pause, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private void Add(ImmutableArray<Frame> frames)
    {
        if (frames.IsEmpty)
        {
            return;
        }

        TaskCompletionSource changed;
        lock (_gate)
        {
            var replaced = frames.Select(it => it.Key).OfType<string>().ToHashSet(StringComparer.Ordinal);
            _frames.RemoveAll(it => it.Key is { } key && replaced.Contains(key));
            _frames.AddRange(frames);
            _head = frames[^1].Seq;
            if (_frames.Count > Kept)
            {
                var gone = _frames.Count - (Kept / 2);
                _start = _frames[gone - 1].Seq;
                _frames.RemoveRange(0, gone);
            }

            changed = _changed;
            _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        changed.SetResult();
    }
}

internal static partial class StreamLogMessages
{
    [LoggerMessage(Level = LogLevel.Warning, Message = "New events for streams could not be read; it is tried again")]
    public static partial void Lost(ILogger log, Exception error);
}
