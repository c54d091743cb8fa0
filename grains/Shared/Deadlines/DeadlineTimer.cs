using NetworkBackend.Deadlines;

namespace NetworkBackend.Shared.Deadlines;

/// <summary>
/// The timer of a grain with deadlines. It handles those before the next deadline sweep, which handles the later ones.
/// </summary>
internal static class DeadlineTimer
{
    /// <summary>Replaces the previous timer; null if nothing is due soon.</summary>
    /// <param name="before">The previous timer.</param>
    /// <param name="due">The next deadline; null for none.</param>
    public static IGrainTimer? Reschedule<TGrain>(
        TGrain grain,
        IGrainTimer? before,
        DateTimeOffset? due,
        TimeProvider clock
    )
        where TGrain : IGrainBase, IHasDeadlines
    {
        before?.Dispose();
        if (due - clock.GetUtcNow() is not { } wait || wait > DeadlineGrain.Ahead)
        {
            return null;
        }

        GrainTimerCreationOptions once = new()
        {
            DueTime = wait > TimeSpan.Zero ? wait : TimeSpan.Zero,
            Period = Timeout.InfiniteTimeSpan,
            Interleave = true,
            KeepAlive = true,
        };

        // Not with the timer's own token: each write replaces the timer, and would cancel the work that it has begun.
        return grain.RegisterGrainTimer(() => grain.RunDueWork(CancellationToken.None), once);
    }
}
