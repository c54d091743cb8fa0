using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Deadlines;
using Orleans.Concurrency;

namespace NetworkBackend.Shared.Journals;

/// <summary>Delivers forgotten outbox messages every minute.</summary>
/// <remarks>Reentrant, so that a second start during a long sweep does not wait.</remarks>
[GrainType("courier"), Reentrant]
internal sealed partial class OutboxSweeperGrain(IEventStore store, TimeProvider clock, ILogger<OutboxSweeperGrain> log)
    : PollingGrain(clock),
        ICourierGrain
{
    private const int SideBySide = 20;

    protected override TimeSpan? TimerPeriod => null;

    /// <summary>
    /// Includes messages that were recorded just now: delivering twice is harmless. Never throws, because the next
    /// sweep tries again.
    /// </summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        try
        {
            string? after = null;
            while (
                await store.StreamsWithOutbox(after, SideBySide, CancellationToken.None) is { IsEmpty: false } streams
            )
            {
                await Task.WhenAll(streams.Select(TryDeliverOutbox));
                after = streams[^1];
            }
        }
        catch (StorageException e)
        {
            ListingFailed(e);
        }
    }

    /// <summary>One unreachable grain does not delay the others.</summary>
    private async Task TryDeliverOutbox(string stream)
    {
        try
        {
            if (!await GrainFactory.Teller(stream).DispatchOutbox(CancellationToken.None))
            {
                StillUndelivered(stream);
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            GrainUnreachable(e, stream);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The outbox messages of {Stream} could not be delivered, because its grain is unreachable; the next sweep tries again"
    )]
    private partial void GrainUnreachable(Exception error, string stream);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Stream} has undelivered outbox messages; the next sweep tries again"
    )]
    private partial void StillUndelivered(string stream);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Undelivered outbox messages could not be listed; the next sweep tries again"
    )]
    private partial void ListingFailed(Exception error);
}
