using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Writes an anchor after a number of events, after a maximum delay, and at the stop. While the database does not respond, it stores the newest known event in
/// the data folder instead, because the process may be killed before the database is back.
/// </summary>
internal sealed partial class AnchorService(
    StorageOptions options,
    StorageStart start,
    IDatabase database,
    Anchors anchors,
    DatabaseClaim claim,
    TimeProvider clock,
    ILogger<AnchorService> log
) : BackgroundService
{
    private static readonly TimeSpan pollInterval = TimeSpan.FromSeconds(5);

    /// <summary>The time limit for the anchor at the stop. It is separate from the host's limit, which running requests or Orleans may have used up.</summary>
    private static readonly TimeSpan atTheStop = TimeSpan.FromSeconds(5);

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (start.Ready.IsCompleted && claim.WhyLost is null && !await WriteLast())
        {
            claim.Known.Keep();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.Ready.WaitAsync(stoppingToken);
        long last = 0;
        var written = clock.GetTimestamp();
        using var timer = new PeriodicTimer(
            pollInterval < options.AnchorDelay ? pollInterval : options.AnchorDelay,
            clock
        );
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var head = await Head(stoppingToken) ?? last;
            if (
                head - last >= options.AnchorEvents
                || (head != last && clock.GetElapsedTime(written) >= options.AnchorDelay)
            )
            {
                last = await Write(stoppingToken) ? head : last;
                written = clock.GetTimestamp();
            }
        }
    }

    private async Task<long?> Head(CancellationToken cancellation)
    {
        try
        {
            var positions = await database.Read(
                Statement.Of($"SELECT position FROM journal_head"),
                row => row.Long("position"),
                cancellation
            );
            return positions[0];
        }
        catch (StorageException)
        {
            claim.Known.Keep();
            return null;
        }
    }

    private async Task<bool> WriteLast()
    {
        using CancellationTokenSource late = new(atTheStop, clock);
        try
        {
            return await Write(late.Token);
        }
        catch (OperationCanceledException error)
        {
            NotAnchored(error);
            return false;
        }
    }

    private async Task<bool> Write(CancellationToken cancellation)
    {
        try
        {
            await anchors.Write(cancellation);
            return true;
        }
        catch (Exception error) when (error is StorageException or IOException or InvalidDataException)
        {
            NotAnchored(error);
            return false;
        }
    }

    [LoggerMessage(LogLevel.Error, "The event log could not be anchored. Check the database and the data folder")]
    private partial void NotAnchored(Exception error);
}
