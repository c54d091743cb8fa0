using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Choosing;

/// <summary>A finished backup with a readable manifest and intact anchors. Other files may still be damaged.</summary>
internal sealed record BackupCandidate(string Path, Manifest Manifest, LogHistory History)
{
    /// <summary>The position of its last event.</summary>
    public long Position => Manifest.Journal.Position;

    /// <summary>Null if the folder is no such backup.</summary>
    public static BackupCandidate? TryRead(DirectoryInfo folder)
    {
        if (BackupFolders.IsUnfinished(folder) || BackupFolders.HasBrokenLog(folder))
        {
            return null;
        }

        // Damaged anchors would pass for those of another installation.
        var manifest = Manifest.TryRead(folder.FullName);
        if (manifest is null || manifest.IsFileDamaged(folder.FullName, DataFiles.Anchors))
        {
            return null;
        }

        return new(folder.FullName, manifest, LogHistory.Read(folder.FullName));
    }

    public bool SharesInstallationWith(BackupCandidate other) => History.FirstAnchor == other.History.FirstAnchor;

    /// <summary>Without anchors, only the clock can tell.</summary>
    public bool WasMadeAfter(PastRestore restore) =>
        History.FirstAnchor is null ? Manifest.Began > restore.Time : History.Restores.Contains(restore);

    /// <summary>True if the other backup's server once had this backup's last event. Reads both anchor files.</summary>
    public bool IsAnchoredIn(BackupCandidate other)
    {
        var prefix = FormattableString.Invariant($"{Position} ");
        return LogHistory.ReadAnchors(Path) is [.., var last]
            && last.StartsWith(prefix, StringComparison.Ordinal)
            && LogHistory.ReadAnchors(other.Path).Contains(last);
    }

    public string Describe() =>
        FormattableString.Invariant($"{Path} ({Manifest.Began:u}, {Manifest.Journal.Events} events)");
}
