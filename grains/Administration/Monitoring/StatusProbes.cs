using NetworkBackend.Journals;

namespace NetworkBackend.Monitoring;

/// <summary>How long the status waits for each part of the installation.</summary>
internal sealed record StatusTimeLimit(TimeSpan PerProbe)
{
    /// <summary>Well within the five seconds that a gateway waits for a grain.</summary>
    public static StatusTimeLimit Default { get; } = new(TimeSpan.FromSeconds(2));
}

/// <summary>Asks parts of the installation that may be down or hang.</summary>
internal sealed class StatusProbes(StatusTimeLimit limit, TimeProvider clock) : ISingleton
{
    /// <summary>An outage is a result here. Other exceptions are bugs, and pass.</summary>
    public async Task<(bool HasResponded, T? Value)> ProbeWithTimeLimit<T>(
        Func<CancellationToken, Task<T>> ask,
        CancellationToken cancellation
    )
    {
        try
        {
            // The question is left to its own time limit. Cancelling a query blocks the thread until PostgreSQL
            // responds, which one that hangs does not.
            var asked = ask(CancellationToken.None);
            asked.Ignore();
            return (true, await asked.WaitAsync(limit.PerProbe, clock, cancellation));
        }
        catch (Exception e)
            when (e is StorageException or OrleansException or TimeoutException or OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return (false, default);
        }
    }
}
