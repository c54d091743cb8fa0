using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Deadlines;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Shared.Deadlines;

/// <summary>
/// An event-sourced grain with deadlines in its state. A timer handles them on time, and <see cref="IAlarmGrain"/>
/// where no timer runs.
/// </summary>
internal abstract class ScheduledGrain<TState, TEvent>(IJournal<TState, TEvent> journal, TimeProvider clock)
    : EventSourcedGrain<TState, TEvent>(journal),
        IHasDeadlines
    where TEvent : class
{
    private IGrainTimer? _timer;
    private Task _lastRun = Task.CompletedTask;

    protected TimeProvider Clock => clock;

    /// <summary>The next deadline; null for none.</summary>
    protected abstract DateTimeOffset? NextDeadline { get; }

    /// <summary>Not a parameter of each grain's constructor, so that none can leave it out.</summary>
    protected ClockWatch ClockWatch => field ??= ServiceProvider.GetRequiredService<ClockWatch>();

    /// <summary>Calls take turns, or the timer and the sweep would refuse each other's commands.</summary>
    public Task RunDueWork(CancellationToken cancellation)
    {
        _lastRun = RunDueWorkAfter(_lastRun, cancellation);
        return _lastRun;
    }

    /// <summary>Records what is due. Two calls at the same version must use the same command id.</summary>
    protected abstract Task RecordDueEvents(CancellationToken cancellation);

    /// <summary>
    /// Called first if a deadline passed before the server resumed its work. Most deadlines hold all the same.
    /// </summary>
    protected virtual Task OnResumedAfterDowntime(DateTimeOffset resumed, CancellationToken cancellation) =>
        Task.CompletedTask;

    protected override void OnCommitted(Decision<TEvent> decision) => RescheduleDeadlineTimer();

    private async Task RunDueWorkAfter(Task previousRun, CancellationToken cancellation)
    {
        // Its failure belongs to its own caller.
        await Task.WhenAny(previousRun);

        // The sweep has read a deadline that another activation may have recorded.
        await Journal.ReadNewEvents(cancellation);
        if (NextDeadline <= clock.Now() && !await TryPrepareForDeadlines(cancellation))
        {
            // No timer: the sweep calls again.
            return;
        }

        if (NextDeadline <= clock.Now())
        {
            await RecordDueEvents(cancellation);
        }
        else
        {
            RescheduleDeadlineTimer();
        }
    }

    /// <summary>Returns false while deadlines have to wait.</summary>
    private async Task<bool> TryPrepareForDeadlines(CancellationToken cancellation)
    {
        if (
            ServiceProvider.GetRequiredService<LastRestore>().IsUnfinished
            || !await ClockWatch.VerifyClockAndStoreTime(cancellation)
        )
        {
            return false;
        }

        if (await ClockWatch.ReadLastResumedAt(cancellation) is { } resumed && NextDeadline <= resumed)
        {
            await OnResumedAfterDowntime(resumed, cancellation);
        }

        return true;
    }

    private void RescheduleDeadlineTimer() => _timer = DeadlineTimer.Reschedule(this, _timer, NextDeadline, clock);
}
