using Microsoft.Extensions.Logging;
using NetworkBackend.Calendars;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Calendars;

/// <summary>Activates the grains that have a deadline before the next sweep, so that their timers are on time.</summary>
/// <remarks>Reentrant, so that a second start during a long sweep does not wait.</remarks>
[GrainType("alarm"), Reentrant]
internal sealed partial class DeadlineGrain(IReadModel readModel, TimeProvider clock, ILogger<DeadlineGrain> log)
    : PollingGrain(clock),
        IAlarmGrain
{
    /// <summary>How far a sweep looks ahead: beyond the next one, even if that is late.</summary>
    public static readonly TimeSpan Ahead = TimeSpan.FromMinutes(3);

    private const int SideBySide = 20;

    protected override TimeSpan? Rest => null;

    /// <summary>Never throws, because the next sweep tries again.</summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        try
        {
            // Requested erasures set their deadline at the epoch, so they never wait.
            var by = await ClockWatch.Check(cancellation) ? Clock.Now() + Ahead : DateTimeOffset.UnixEpoch;
            var after = (At: DateTimeOffset.MinValue, Stream: "");
            while (await Due(after, by) is { Length: > 0 } due)
            {
                await Task.WhenAll(due.Select(it => WakeUp(it.Stream)));
                after = due[^1];
            }
        }
        catch (StorageException e)
        {
            BrokenOff(e);
        }
    }

    private async Task<(DateTimeOffset At, string Stream)[]> Due(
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
    private async Task WakeUp(string stream)
    {
        try
        {
            await GrainFactory.ActsWhenDue(stream).Act(CancellationToken.None);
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
