namespace NetworkBackend.Api.Health;

/// <summary>
/// Decides whether this process should receive requests: it has loaded its data, is not about to stop, and a grain
/// responds.
/// </summary>
internal sealed class Readiness(TimeProvider clock) : ISingleton
{
    /// <summary>The time limit for a health check.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan cacheDuration = TimeSpan.FromMilliseconds(500);
    private readonly Lock _gate = new();
    private volatile bool _isLeaving;
    private volatile bool _isBeingFilled;
    private Task? _check;
    private long _since;

    public bool IsShuttingDown
    {
        get => _isLeaving;
        set => _isLeaving = value;
    }

    /// <summary>True while the demo network is being loaded. Pages say so, and the API has incomplete data.</summary>
    public bool IsLoadingDemo
    {
        get => _isBeingFilled;
        set => _isBeingFilled = value;
    }

    /// <summary>
    /// Runs one check at a time, and caches the result for half a second, so that frequent health checks cost nothing.
    /// </summary>
    public Task RunOrReuseProbe(Func<CancellationToken, Task> ask)
    {
        lock (_gate)
        {
            if (_check is null || (_check.IsCompleted && clock.GetElapsedTime(_since) >= cacheDuration))
            {
                _check = RunProbeWithTimeout(ask);
                _since = clock.GetTimestamp();
            }

            return _check;
        }
    }

    private async Task RunProbeWithTimeout(Func<CancellationToken, Task> ask)
    {
        using var timeout = new CancellationTokenSource(Timeout, clock);
        await ask(timeout.Token).WaitAsync(timeout.Token);
    }
}
