using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Writes an anchor after a number of events, after a maximum delay, and at the stop. While the database does not
/// respond, it stores the newest known event in the data folder instead, because the process may be killed before the
/// database is back.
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

    /// <summary>
    /// The time limit for the anchor at the stop. It is separate from the host's limit, which running requests or
    /// Orleans may have used up.
    /// </summary>
    private static readonly TimeSpan atTheStop = TimeSpan.FromSeconds(5);

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (start.WhenReady.IsCompleted && claim.LossReason is null && !await TryWriteFinalAnchor())
        {
            claim.KnownJournalState.SaveNewestToFile();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        long last = 0;
        var written = clock.GetTimestamp();
        using var timer = new PeriodicTimer(
            pollInterval < options.MaxAnchorDelay ? pollInterval : options.MaxAnchorDelay,
            clock
        );
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var head = await TryReadHeadPosition(stoppingToken) ?? last;
            if (
                head - last >= options.EventsPerAnchor
                || (head != last && clock.GetElapsedTime(written) >= options.MaxAnchorDelay)
            )
            {
                last = await TryWriteAnchor(stoppingToken) ? head : last;
                written = clock.GetTimestamp();
            }
        }
    }

    private async Task<long?> TryReadHeadPosition(CancellationToken cancellation)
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
            claim.KnownJournalState.SaveNewestToFile();
            return null;
        }
    }

    private async Task<bool> TryWriteFinalAnchor()
    {
        using CancellationTokenSource timeout = new(atTheStop, clock);
        try
        {
            return await TryWriteAnchor(timeout.Token);
        }
        catch (OperationCanceledException error)
        {
            NotAnchored(error);
            return false;
        }
    }

    private async Task<bool> TryWriteAnchor(CancellationToken cancellation)
    {
        try
        {
            await anchors.AddAnchor(cancellation);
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
