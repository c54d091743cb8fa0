namespace NetworkBackend.Silo.Backups;

/// <summary>Decides which regular backups are deleted first. Days are those of their names, in UTC.</summary>
/// <param name="newestFirst">The complete regular backups in one folder.</param>
/// <param name="now">The time.</param>
internal sealed class BackupRetention(IReadOnlyList<DirectoryInfo> newestFirst, DateTimeOffset now)
{
    /// <summary>The file that <c>deploy/debian/preinst.sh</c> puts into the backup for a rollback.</summary>
    public const string UpgradeMarker = "before-upgrade";

    private const int NightsForRollback = 7;

    /// <summary>Backups contain people who were erased later, so none of this age is spared.</summary>
    private const int OverdueAfterDays = 30;

    public IReadOnlyList<DirectoryInfo> NewestFirst => newestFirst;

    /// <summary>Overdue backups, then those between a day's first and last, the oldest, and an upgrade's.</summary>
    public IEnumerable<DirectoryInfo> InDeletionOrder()
    {
        var oldestFirst = newestFirst.Reverse().ToList();
        var overdue = oldestFirst.TakeWhile(it => AgeInDays(it) >= OverdueAfterDays);
        var betweenFirstAndLast = oldestFirst.GroupBy(DayOf).SelectMany(day => day.Skip(1).SkipLast(1));

        // Days interleave if the clock was set back.
        var extras = oldestFirst.Intersect(betweenFirstAndLast);
        return overdue.Union(extras).Union(oldestFirst).OrderBy(IsKeptForRollback);
    }

    /// <summary>The backups to delete. Neither the newest nor a recent upgrade's is among them.</summary>
    public IReadOnlyList<DirectoryInfo> BackupsToDelete(int kept)
    {
        // Upgrades share one place in the count, or repeated installations in one afternoon would delete the week.
        var uncounted = newestFirst.Where(IsKeptForRollback).Skip(1).Count();
        var deletable = InDeletionOrder().Where(it => it != newestFirst[0] && !IsKeptForRollback(it));
        return [.. deletable.Take(newestFirst.Count - uncounted - kept)];
    }

    private static DateTime DayOf(DirectoryInfo backup) =>
        BackupOrder.TimeFromName(backup).GetValueOrDefault().UtcDateTime.Date;

    /// <summary>A date in the future comes from a wrong clock, and must not protect a backup until then.</summary>
    private int AgeInDays(DirectoryInfo backup) => (now.UtcDateTime.Date - DayOf(backup)).Duration().Days;

    private bool IsKeptForRollback(DirectoryInfo backup) =>
        AgeInDays(backup) <= NightsForRollback && File.Exists(Path.Combine(backup.FullName, UpgradeMarker));
}
