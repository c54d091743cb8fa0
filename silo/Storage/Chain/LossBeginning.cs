using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Silo.Backups.Copying;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Finds the last moment at which a restored database is known to lack nothing. For a backup, that is its last trusted
/// time. A snapshot may have been started since it was put back, which has moved that time past the loss.
/// </summary>
internal sealed class LossBeginning(
    IDatabase database,
    IReadModel readModel,
    RestoreDueFile due,
    MissedErasures missed,
    Anchors anchors
)
{
    /// <summary>Must be called before the database is given the lines of <c>erased.log</c> that it lacks.</summary>
    /// <returns>In doubt an earlier time, and never one after <paramref name="now"/>.</returns>
    public async Task<DateTimeOffset> Find(DateTimeOffset now, CancellationToken cancellation)
    {
        var trusted = await ClockWatch.ReadLastTrustedTime(readModel, cancellation) ?? now;
        var goneBack = await CopyFindings.GoneBack.Read(database, now, cancellation);
        var beforeSnapshot = await FindTimeBeforeSnapshot(trusted, now, cancellation);
        DateTimeOffset[] limits = [now, trusted, goneBack?.LastAgreed ?? now, beforeSnapshot ?? now];
        return limits.Min();
    }

    /// <returns>Null if nothing suggests that a server has run on the database since the loss.</returns>
    private async Task<DateTimeOffset?> FindTimeBeforeSnapshot(
        DateTimeOffset trusted,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (due.Exists)
        {
            return null;
        }

        if (await missed.FindTimeOfFirstMissed(now, cancellation) is { } lostAt)
        {
            if (lostAt > trusted)
            {
                return null;
            }

            if (await ReadTimeOfLastEventBefore(lostAt, cancellation) is { } lastKept)
            {
                return lastKept;
            }
        }

        // No server starts on a database that contradicts its anchors.
        var couldStart = await anchors.DescribeMismatch(cancellation) is null;
        return couldStart ? await FindBeginningOfFirstDowntime(now, cancellation) : null;
    }

    private async Task<DateTimeOffset?> ReadTimeOfLastEventBefore(DateTimeOffset time, CancellationToken cancellation)
    {
        var times = await readModel.Query(
            $"SELECT at FROM journal WHERE at < {time} ORDER BY position DESC LIMIT 1",
            row => row.TimeOrNull("at"),
            cancellation
        );
        return times.FirstOrDefault();
    }

    /// <summary>Any of them can be the loss, except those that an earlier restore has accounted for.</summary>
    private async Task<DateTimeOffset?> FindBeginningOfFirstDowntime(DateTimeOffset now, CancellationToken cancellation)
    {
        var lastRestore = await InstallationTimes.Read(readModel, RestoreRecord.LostUntil, cancellation);
        var beginnings = await Downtimes.ReadBeginnings(readModel, now, cancellation);
        return beginnings.Where(it => lastRestore is null || it >= lastRestore).Min(it => (DateTimeOffset?)it);
    }
}
