using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Deletes what people typed at the desk and did not save within a month, files that nothing has shown in that time,
/// and parts of uploads that broke off. Pictures that nothing has ever shown go after a year. Every silo looks twice a
/// day; deleting twice is harmless.
/// </summary>
internal sealed partial class AbandonedContentCleanup(
    StorageStart start,
    IEventStore store,
    TimeProvider clock,
    ClockWatch clockWatch,
    ILogger<AbandonedContentCleanup> log
) : BackgroundService
{
    /// <summary>With the time between two looks, less than the 30 days that are stated to people.</summary>
    private static readonly TimeSpan kept = TimeSpan.FromDays(29);

    /// <summary>A form that somebody goes on editing keeps its unsaved pictures beyond a month.</summary>
    private static readonly TimeSpan picturesKept = TimeSpan.FromDays(365);

    /// <summary>Longer than any upload takes.</summary>
    private static readonly TimeSpan uploading = TimeSpan.FromDays(1);
    private static readonly TimeSpan between = TimeSpan.FromHours(12);
    private static readonly TimeSpan afterTheStart = TimeSpan.FromMinutes(5);

    /// <summary>Deletes the texts that are due.</summary>
    public async Task DeleteExpiredContent(CancellationToken cancellation)
    {
        if (!await clockWatch.VerifyClockAndStoreTime(cancellation))
        {
            return;
        }

        var now = clock.GetUtcNow();
        var uploads = Guid.CreateVersion7(now - uploading).ToString("N")[..12]; // the time; later ones are higher
        await store.Write(
            RemovalRows.WithoutErasureLogging([
                Statement.Of($"DELETE FROM unsaved_text WHERE at < {now - kept}"),
                RecentErasures.DeleteExpiredStatement(now),
                Statement.Of(
                    $"DELETE FROM file WHERE stored < {now - kept} AND NOT EXISTS (SELECT 1 FROM file_use u WHERE u.file = file.id)"
                ) with
                {
                    IsErasure = true,
                },
                Statement.Of(
                    $"DELETE FROM file_part WHERE upload < {uploads} AND NOT EXISTS (SELECT 1 FROM file f WHERE f.upload = file_part.upload)"
                ),
                .. StoredPictures.EraseNeverUsedStatements(storedBefore: now - picturesKept),
            ]),
            now,
            cancellation
        );
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        for (var wait = afterTheStart; ; wait = between)
        {
            await Task.Delay(wait, clock, stoppingToken); // nothing signals that a text is old enough; ends with the server
            try
            {
                await DeleteExpiredContent(stoppingToken);
            }
            catch (StorageException error)
            {
                NotDeleted(error);
            }
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Unsaved texts of the desk that are older than a month could not be deleted; it is tried again in half a day"
    )]
    private partial void NotDeleted(Exception error);
}
