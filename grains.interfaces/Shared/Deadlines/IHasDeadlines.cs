namespace NetworkBackend.Deadlines;

/// <summary>A grain with deadlines. They are part of its state; the scheduler only triggers the check.</summary>
[Alias("acts-when-due")]
public interface IHasDeadlines : IGrainWithStringKey
{
    /// <summary>
    /// Does what is due now, and prepares what is due before the next round. Idempotent; harmless when called too
    /// early.
    /// </summary>
    [Alias("run-due-work")]
    Task RunDueWork(CancellationToken cancellation);
}
