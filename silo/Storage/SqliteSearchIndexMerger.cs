using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>Merges the segments of SQLite's search index into one when they have become many.</summary>
/// <remarks>
/// Each correction or withdrawal erases every word of the old text from the index, and looks for it in each segment.
/// SQLite's own merging leaves more segments the larger the index is. Making that more eager would slow publishing.
/// </remarks>
internal sealed partial class SqliteSearchIndexMerger(
    StorageStart start,
    IDatabase database,
    TimeProvider clock,
    ILogger<SqliteSearchIndexMerger> log
) : BackgroundService
{
    private const int MaxSegments = 8;

    /// <summary>Other writes wait for one step at most, which takes about 10 ms.</summary>
    private const long PagesInAStep = 100;

    private static readonly TimeSpan firstDelay = TimeSpan.FromMinutes(1);

    /// <summary>A merge rewrites the whole index, which takes about a second for 20,000 documents.</summary>
    private static readonly TimeSpan interval = TimeSpan.FromDays(1);

    public async Task MergeIfFragmented(CancellationToken cancellation)
    {
        var count = Statement.Of($"SELECT COUNT(DISTINCT segid) AS segments FROM search_index_idx");
        var segments = await database.Read(count, row => row.Long("segments"), cancellation);
        if (segments[0] <= MaxSegments)
        {
            return;
        }

        // A negative number begins a merge of all segments, and a positive one continues it.
        var hasMerged = await MergeStep(-PagesInAStep);
        while (hasMerged && !cancellation.IsCancellationRequested)
        {
            hasMerged = await MergeStep(PagesInAStep);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (database is not SqliteDatabase)
        {
            return;
        }

        await start.WhenReady.WaitAsync(stoppingToken);
        for (var delay = firstDelay; ; delay = interval)
        {
            // SQLite does not signal a new segment, so this looks by the clock. It ends with the server.
            await Task.Delay(delay, clock, stoppingToken);
            try
            {
                await MergeIfFragmented(stoppingToken);
            }
            catch (Exception error) when (error is StorageException or StatementFailedException)
            {
                NotMerged(error);
            }
        }
    }

    private static async ValueTask<long> CountChanges(ISession session)
    {
        var changes = await session.Query($"SELECT total_changes() AS changes", row => row.Long("changes"));
        return changes[0];
    }

    /// <returns>False if nothing was left to merge.</returns>
    private Task<bool> MergeStep(long pages) =>
        database.RunInTransaction(async session =>
        {
            var before = await CountChanges(session);
            await session.Execute($"INSERT INTO search_index (search_index, rank) VALUES ('merge', {pages})");
            var after = await CountChanges(session);
            await session.Commit();

            // The command itself counts as one change.
            return after - before > 1;
        });

    [LoggerMessage(LogLevel.Warning, "The search index could not be merged; it is tried again in a day")]
    private partial void NotMerged(Exception error);
}
