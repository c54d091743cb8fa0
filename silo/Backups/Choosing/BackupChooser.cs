using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Choosing;

/// <summary>Chooses among the backups in a folder, whatever they are called. It changes nothing.</summary>
/// <param name="dataFolder">The installation that would be replaced, or that tries a restore.</param>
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

        if (!isTrial)
        {
            // The real server may follow a rehearsal on the same machine. A rehearsal's backup has to be named.
            backups = [.. backups.Where(it => !Rehearsal.IsMarked(it.FullName))];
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
    private List<DirectoryInfo> ListBackups(string folder)
    {
        var direct = BackupFolders.ListAll(folder);
        var subfolders = BackupFolders.ListSubfolders(folder);
        var nested = subfolders.SelectMany(it => BackupFolders.ListAll(it.FullName)).ToList();
        var presentAnchor = LogHistory.Read(dataFolder).FirstAnchor;
        var knownAnchors = direct.Select(ReadIntactFirstAnchor).Append(presentAnchor).OfType<string>().ToHashSet();
        var nestedAnchors = nested.Select(ReadIntactFirstAnchor).OfType<string>().ToHashSet();

        // A new machine has nothing to compare with.
        if (knownAnchors.Count == 0 && nestedAnchors.Count == 1)
        {
            return [.. direct, .. nested];
        }

        nested.RemoveAll(it => ReadIntactFirstAnchor(it) is { } anchor && !knownAnchors.Contains(anchor));
        return [.. direct, .. nested];
    }

    private static string? ReadIntactFirstAnchor(DirectoryInfo backup)
    {
        var isDamaged = Manifest.TryRead(backup.FullName)?.IsFileDamaged(backup.FullName, DataFiles.Anchors) ?? false;
        return isDamaged ? null : LogHistory.Read(backup.FullName).FirstAnchor;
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
