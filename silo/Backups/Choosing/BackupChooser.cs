using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Choosing;

/// <summary>Chooses among the backups in a folder, whatever they are called. It changes nothing.</summary>
/// <param name="dataFolder">The installation that would be replaced, or that tries a restore.</param>
/// <param name="database">Its database.</param>
/// <param name="clock">The time.</param>
/// <param name="say">Called for each newer backup that is passed over, with the reason.</param>
internal sealed class BackupChooser(string dataFolder, IDatabaseCopy database, TimeProvider clock, Action<string> say)
{
    /// <summary>The folder itself if it is a backup, or the newest whole backup in it; null if it has none.</summary>
    /// <exception cref="StartRefusedException">No backup is usable, or the choice is unclear.</exception>
    public Task<string?> ChooseForRestore(string folder, CancellationToken cancellation) =>
        Choose(folder, isTrial: false, cancellation);

    /// <summary>The same for a trial. It replaces nothing, so it takes the newest backup also in doubt.</summary>
    /// <exception cref="StartRefusedException">No backup is usable, or the newest is damaged.</exception>
    public Task<string?> ChooseForTrial(string folder, CancellationToken cancellation) =>
        Choose(folder, isTrial: true, cancellation);

    private async Task<string?> Choose(string folder, bool isTrial, CancellationToken cancellation)
    {
        if (File.Exists(Path.Combine(folder, Manifest.Name)))
        {
            return folder;
        }

        var backups = BackupOrder.NewestFirst(ListBackups(folder), clock.GetUtcNow());
        if (backups.Count == 0)
        {
            return null;
        }

        var candidates = backups.Select(BackupCandidate.TryRead).OfType<BackupCandidate>().ToList();
        var lineage = await ReadLineage(candidates);
        foreach (var backup in backups)
        {
            if (await DescribeDefect(backup, isTrial, cancellation) is { } defect)
            {
                say($"Skipped a backup. {defect}");
                continue;
            }

            var candidate = candidates.Single(it => it.Path == backup.FullName);
            if (lineage.IsOfNewMachine(candidate) || (isTrial && lineage.IsStray(candidate)))
            {
                say($"Skipped a backup. '{candidate.Path}' is from a new machine before a move, or another network.");
                continue;
            }

            var ambiguity = isTrial ? null : lineage.DescribeAmbiguity(candidate);
            return ambiguity is null ? candidate.Path : throw UnclearChoiceError(ambiguity, candidates);
        }

        throw new StartRefusedException($"None of the backups in '{folder}' is whole: fetch one from your other copy.");
    }

    /// <summary>
    /// With <c>NETWORK_KEEP_BACKUPS</c> set, as in a container, a named backup lies one level deeper. Subfolders can
    /// also hold other installations, which do not count.
    /// </summary>
    private static List<DirectoryInfo> ListBackups(string folder)
    {
        var direct = BackupFolders.ListAll(folder);
        var nested = BackupFolders.ListSubfolders(folder).SelectMany(it => BackupFolders.ListAll(it.FullName));
        return [.. direct, .. nested.Where(backup => direct.Any(it => FirstAnchorOf(it) == FirstAnchorOf(backup)))];

        static string? FirstAnchorOf(DirectoryInfo backup) => LogHistory.Read(backup.FullName).FirstAnchor;
    }

    /// <summary>Null for a whole backup. Finding damaged files is a trial's purpose, so there they throw.</summary>
    private static async Task<string?> DescribeDefect(
        DirectoryInfo backup,
        bool isTrial,
        CancellationToken cancellation
    )
    {
        if (BackupFolders.IsUnfinished(backup))
        {
            return $"'{backup.FullName}' was interrupted, or is still being made.";
        }

        if (BackupFolders.HasBrokenLog(backup))
        {
            return $"The event log in '{backup.FullName}' is not intact.";
        }

        try
        {
            await Manifest.Read(backup.FullName).VerifyFiles(backup.FullName, cancellation);
            return null;
        }
        catch (StartRefusedException damaged) when (!isTrial)
        {
            return damaged.Message;
        }
    }

    private static StartRefusedException UnclearChoiceError(string reason, IEnumerable<BackupCandidate> candidates)
    {
        var list = string.Concat(candidates.Select(it => $"\n  {it.Describe()}"));
        return new($"{reason}\nNothing was changed. Give the path of the backup that you want:{list}");
    }

    private async Task<BackupLineage> ReadLineage(List<BackupCandidate> candidates)
    {
        var present = LogHistory.Read(dataFolder);

        // The database may hang, so it is asked only if the answer matters.
        var areAllOwn = candidates.All(it => it.History.FirstAnchor == present.FirstAnchor);
        return new(candidates, present, areAllOwn ? null : await TryCountCentres());
    }

    private async Task<long?> TryCountCentres()
    {
        try
        {
            return await CentreCount.Read(database);
        }
        catch (Exception error)
            when (error is StartRefusedException or StorageException or StatementFailedException or DbException)
        {
            return null;
        }
    }
}
