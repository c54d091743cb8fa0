using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>File names in backups, and in data folders that can be restored into.</summary>
internal static class BackupFiles
{
    public const string Postgres = "database.dump";

    /// <summary>Files and pictures, beside the dump.</summary>
    public const string PostgresFiles = "files.copy";

    /// <summary>The temporary folder of a restore.</summary>
    public const string Scratch = ".restoring";

    /// <summary>The temporary folder of a trial restore.</summary>
    public const string Trial = ".restore-trial";

    /// <summary>Where <c>deploy/debian/admin.sh</c> puts the backup that undoes an earlier restore.</summary>
    private const string SetAside = ".set-aside";

    private static readonly ImmutableArray<string> harmless =
    [
        DataFiles.Anchors,
        DataFiles.Erased,
        DataFiles.MissingErasures,
        DataFiles.Rehearsal,
        DataFiles.Newest,
        DataFiles.JournalKey,
        DataFiles.KeysSecret,
        DataFiles.OperatorKey,
        DataFiles.Lock,
        DataFiles.Epoch,
        DataFiles.RestoreDue,
        Scratch,
        Trial,
        SetAside,
    ];

    /// <summary>Every file that a backup can contain besides the manifest.</summary>
    public static ImmutableArray<string> AllFileNames { get; } =
    [
        DataFiles.Sqlite,
        Postgres,
        PostgresFiles,
        DataFiles.Anchors,
        DataFiles.Erased,
        DataFiles.JournalKey,
        DataFiles.KeysSecret,
    ];

    /// <summary>
    /// True if a data folder may contain the file before a restore: secrets, anchors, and leftovers of an interrupted
    /// restore.
    /// </summary>
    public static bool MayExistBeforeRestore(string name) =>
        harmless.Any(it => name == it || name == PrivateFile.PartialFileName(it));
}
