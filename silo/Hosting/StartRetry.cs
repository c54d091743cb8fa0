using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Repeats a step of the start while the cluster settles. When silos start together, calls fail for some seconds: they
/// go to silos of before the crash that are not yet declared dead, or to grains whose place changes as others join. A
/// single process has nobody to wait for, and repeats nothing.
/// </summary>
internal sealed partial class StartRetry(SiloSettings settings, TimeProvider clock, ILogger<StartRetry> log)
{
    /// <summary>
    /// Counted from the first failure of a step. Then a supervisor's new start is the better attempt.
    /// </summary>
    public static readonly TimeSpan MaxRetryTime = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan between = TimeSpan.FromMilliseconds(500);

    /// <inheritdoc cref="RunWithRetry{T}"/>
    public Task RunWithRetry(Func<CancellationToken, Task> step, CancellationToken cancellation) =>
        RunWithRetry(
            async token =>
            {
                await step(token);
                return true;
            },
            cancellation
        );

    /// <param name="step">Must be safe to repeat, also if it was carried out although it failed.</param>
    /// <param name="cancellation">Ends the attempts.</param>
    /// <exception cref="SiloRefusedException">The step has failed for too long.</exception>
    public async Task<T> RunWithRetry<T>(Func<CancellationToken, Task<T>> step, CancellationToken cancellation)
    {
        for (long? firstFailure = null; ; )
        {
            try
            {
                return await step(cancellation);
            }
            catch (Exception error)
                when (settings.Cluster is not null && IsOutage(error) && !cancellation.IsCancellationRequested)
            {
                var cause = error.GetType().Name;
                if (firstFailure is null)
                {
                    firstFailure = clock.GetTimestamp();
                    Waits(cause);
                }

                if (clock.GetElapsedTime(firstFailure.Value) >= MaxRetryTime)
                {
                    throw new SiloRefusedException(
                        "This silo has joined the cluster, but its calls have failed for two minutes: check that it reaches the database and the other "
                            + $"silos (--advertise, --silo-port). The last error was {cause}.",
                        error
                    );
                }
            }

            // Nothing signals when the cluster has settled.
            await Task.Delay(between, clock, cancellation);
        }
    }

    /// <summary>
    /// A step that is repeated after a time-out can meet its own command, which is no reason to give up.
    /// </summary>
    /// <exception cref="StorageException">It has.</exception>
    public static void ThrowIfCommandInProgress(Refusal? refusal)
    {
        if (refusal?.Code == CommonRefusals.InProgress.Code)
        {
            throw StorageException.Contended();
        }
    }

    private static bool IsOutage(Exception error) =>
        error is OrleansException or TimeoutException or StorageException or OperationCanceledException;

    [LoggerMessage(LogLevel.Information, "The start waits for the cluster or the database: {Cause}")]
    private partial void Waits(string cause);
}
