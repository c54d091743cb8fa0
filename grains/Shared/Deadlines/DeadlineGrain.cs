using Microsoft.Extensions.Logging;
using NetworkBackend.Deadlines;
using NetworkBackend.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Deadlines;

/// <summary>
/// Activates the grains that have a deadline before the next sweep, so that their timers are on time.
/// </summary>
/// <remarks>
/// <para>Reentrant, so that a second start during a long sweep does not wait.</para>
/// <para>Many things must happen at a certain time: a scheduled update is published, the offer of a seat to somebody on
/// a waiting list expires, or a consultation closes. Orleans' reminders (persistent timers) are a poor fit, because
/// they are not written in the same transaction as the events, and repeat at most once a minute.</para>
/// <para>Deadlines are therefore part of a grain's state. The transaction that writes a grain's events also copies the
/// grain's next deadline into the table <c>due</c>. Once a minute, a single reminder wakes the grains that have a
/// deadline within three minutes, and those grains set in-memory timers for the exact time. Waking a grain twice has
/// the same effect as waking it once.</para>
/// <para>After a crash, a scheduled action runs at most a minute late.</para>
/// <para>Rejected alternative: A reminder for each deadline. The time would be stored twice, and a crash between the
/// two writes would leave them different.</para>
/// <para>When the server starts, it acts on the deadlines that passed while it was down. The exception is a
/// participant's deadline for answering, for example for accepting a seat in an activity. If such a deadline passed
/// during an outage of more than three minutes, the participant gets a new deadline and a new e-mail. A deadline is
/// extended only once, and never beyond the activity's start.</para>
/// <para>Downtime does not use up the retries of e-mails and webhooks. The server gives up on an e-mail only after 15
/// attempts, and disables a failing webhook only after ten.</para>
/// </remarks>
[GrainType("alarm"), Reentrant]
internal sealed partial class DeadlineGrain(IReadModel readModel, TimeProvider clock, ILogger<DeadlineGrain> log)
    : PollingGrain(clock),
        IAlarmGrain
{
    /// <summary>How far a sweep looks ahead: beyond the next one, even if that is late.</summary>
    public static readonly TimeSpan Ahead = TimeSpan.FromMinutes(3);

    private const int SideBySide = 20;

    protected override TimeSpan? TimerPeriod => null;

    /// <summary>Never throws, because the next sweep tries again.</summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        try
        {
            // Requested erasures set their deadline at the epoch, so they never wait.
            var by = await ClockWatch.VerifyClockAndStoreTime(cancellation)
                ? Clock.Now() + Ahead
                : DateTimeOffset.UnixEpoch;
            var after = (At: DateTimeOffset.MinValue, Stream: "");
            while (await ReadDueStreams(after, by) is { Length: > 0 } due)
            {
                await Task.WhenAll(due.Select(it => WakeGrain(it.Stream)));
                after = due[^1];
            }
        }
        catch (StorageException e)
        {
            BrokenOff(e);
        }
    }

    private async Task<(DateTimeOffset At, string Stream)[]> ReadDueStreams(
        (DateTimeOffset At, string Stream) after,
        DateTimeOffset by
    ) =>
        [
            .. await readModel.Query(
                $"SELECT at, stream FROM due WHERE (at, stream) > ({after.At}, {after.Stream}) AND at <= {by} ORDER BY at, stream LIMIT {(long)SideBySide}",
                row => (row.Time("at"), row.Text("stream")),
                CancellationToken.None
            ),
        ];

    /// <summary>One unreachable grain does not delay the others.</summary>
    private async Task WakeGrain(string stream)
    {
        try
        {
            await GrainFactory.ActsWhenDue(stream).RunDueWork(CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotReached(e, stream);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Stream} has a deadline, but its grain is unreachable; the next sweep tries again"
    )]
    private partial void NotReached(Exception error, string stream);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Deadlines could not be listed; the next sweep tries again")]
    private partial void BrokenOff(Exception error);
}
