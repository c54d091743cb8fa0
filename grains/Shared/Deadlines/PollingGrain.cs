using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Shared.Deadlines;

/// <summary>
/// A singleton grain that polls for work. A reminder starts it every minute, also after a crash. A timer polls more
/// often where needed.
/// </summary>
internal abstract class PollingGrain(TimeProvider clock) : Grain, IRemindable
{
    /// <summary>The reminder's name in the database.</summary>
    private const string Round = "round";

    private static readonly TimeSpan betweenReminders = TimeSpan.FromMinutes(1);

    /// <summary>How long the start waits for the first pass.</summary>
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(5);

    private Task _polling = Task.CompletedTask;
    private IGrainTimer? _timer;

    protected static TimeSpan PollInterval { get; } = TimeSpan.FromSeconds(5);

    protected TimeProvider Clock => clock;

    /// <summary>Whatever deletes by age asks it first.</summary>
    protected ClockWatch ClockWatch => field ??= ServiceProvider.GetRequiredService<ClockWatch>();

    /// <summary>The interval of the timer; null for none.</summary>
    protected virtual TimeSpan? TimerPeriod => PollInterval;

    /// <summary>True if a pass sends e-mail or calls other servers, so that it waits while those are held back.</summary>
    protected virtual bool CallsOtherServers => false;

    protected bool IsHeldBack =>
        CallsOtherServers && ServiceProvider.GetRequiredService<OutboundOptions>().IsHeldBack();

    /// <summary>Set by the start and by each reminder. A grain that does more in those passes resets it.</summary>
    protected bool IsRoundDue { get; set; }

    /// <summary>Starts polling. Calling it again changes nothing.</summary>
    public async Task Start(CancellationToken cancellation)
    {
        await this.RegisterOrUpdateReminder(Round, betweenReminders, betweenReminders, cancellation);
        IsRoundDue = true;
        try
        {
            await EnsurePolling().WaitAsync(timeout, clock, cancellation);
        }
        catch (TimeoutException)
        {
            // There is much to do, or a grain is unreachable. It continues in the background.
        }
    }

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        IsRoundDue = true;
        PollSoon();
        return Task.CompletedTask;
    }

    /// <summary>Starts a pass in the background, unless one is running.</summary>
    protected void PollSoon() => _ = EnsurePolling();

    /// <summary>Does the work once. Never throws, because the next pass tries again.</summary>
    protected abstract Task Poll(CancellationToken cancellation);

    /// <summary>The running pass; completed when a timer does the work.</summary>
    private Task EnsurePolling()
    {
        // A reminder from the backup can come before the restore is complete. The start calls again after that.
        if (ServiceProvider.GetRequiredService<LastRestore>().IsUnfinished)
        {
            return Task.CompletedTask;
        }

        if (TimerPeriod is { } rest)
        {
            _timer ??= this.RegisterGrainTimer(
                PollUnlessHeldBack,
                new GrainTimerCreationOptions()
                {
                    DueTime = TimeSpan.Zero,
                    Period = rest,
                    Interleave = true,
                    KeepAlive = true,
                }
            );
        }
        else if (_polling.IsCompleted)
        {
            _polling = PollUnlessHeldBack(CancellationToken.None);
        }

        return _polling;
    }

    private Task PollUnlessHeldBack(CancellationToken cancellation) =>
        IsHeldBack ? Task.CompletedTask : Poll(cancellation);
}
