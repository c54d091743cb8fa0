using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Removes erased data from the files of SQLite. Retries until no reader needs the old data, and runs after each start,
/// in case a crash prevented it. <see cref="PostgresErasurePurger"/> does it on PostgreSQL.
/// </summary>
internal sealed class SqliteErasurePurger(
    StorageStart start,
    IDatabase database,
    ErasureLog log,
    PostgresErasurePurger purger,
    TimeProvider clock
) : BackgroundService
{
    private static readonly TimeSpan retryDelay = TimeSpan.FromMilliseconds(200);
    private readonly Channel<bool> _purgeRequests = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );

    /// <summary>Called after something was erased.</summary>
    public void RequestPurge()
    {
        log.RequestWrite();
        purger.RequestPurge();
        _purgeRequests.Writer.TryWrite(true);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        RequestPurge();
        while (await _purgeRequests.Reader.ReadAsync(stoppingToken))
        {
            while (!await database.TryPurgeErased())
            {
                // Nothing signals when a reader has finished.
                await Task.Delay(retryDelay, clock, stoppingToken);
            }
        }
    }
}
