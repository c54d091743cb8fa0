namespace NetworkBackend.Silo.Storage;

/// <summary>The names of the files in a data folder.</summary>
public static class DataFiles
{
    public const string Sqlite = "network.db";

    /// <summary>Anchors of the event log.</summary>
    public const string Anchors = "anchors.log";

    /// <summary>The newest event that an earlier process knew and could not anchor.</summary>
    public const string Newest = "anchors.newest";

    /// <summary>The epoch in which a silo of a cluster last ran.</summary>
    public const string Epoch = "cluster.epoch";

    /// <summary>The ids of what was erased, for a restore.</summary>
    public const string Erased = "erased.log";

    /// <summary>Lines of <see cref="Erased"/> that only the copy had, until the server has taken them.</summary>
    public const string MissingErasures = "missing-erasures.log";

    /// <summary>Marks a rehearsal's data folder and backups. Like the other logs, it stays through a restore.</summary>
    public const string Rehearsal = "rehearsal.log";

    /// <summary>The key of the event log's hash chain.</summary>
    public const string JournalKey = "journal.key";

    /// <summary>The secret that API keys are derived from.</summary>
    public const string KeysSecret = "keys.secret";

    /// <summary>The first operator key.</summary>
    public const string OperatorKey = "operator.key";

    /// <summary>Locked while a process uses the folder.</summary>
    public const string Lock = "network.lock";

    /// <summary>Makes the next start begin a new epoch after a restore.</summary>
    public const string RestoreDue = "restored.due";

    /// <summary>What the last import of a WordPress site did not take.</summary>
    public const string WordPressReport = "wordpress-import.txt";

    /// <summary>Files that nobody else on the machine may read, besides the database.</summary>
    public static ImmutableArray<string> PrivateFileNames { get; } =
    [JournalKey, KeysSecret, OperatorKey, Anchors, Newest, Epoch, Erased, MissingErasures, RestoreDue, WordPressReport];
}
