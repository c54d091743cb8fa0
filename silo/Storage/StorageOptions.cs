namespace NetworkBackend.Silo.Storage;

/// <summary>Settings of the storage.</summary>
internal sealed record StorageOptions
{
    /// <summary>
    /// The Npgsql connection string of a PostgreSQL database; null for an SQLite file in the data folder.
    /// </summary>
    public string? PostgresConnectionString { get; init; }

    /// <summary>
    /// The folder of the SQLite file, the journal key and the anchors. It is created if it does not exist.
    /// </summary>
    public required string DataFolder { get; init; }

    /// <summary>
    /// The journal key as 64 hex digits, the same for every process on a database; null for the file <c>journal.key</c>
    /// in the data folder.
    /// </summary>
    public string? JournalKey { get; init; }

    /// <summary>
    /// True for a single process, which must be alone on the database; false for a silo of a cluster.
    /// </summary>
    public bool IsSingleProcess { get; init; }

    /// <summary>True for the first start after an older copy of the database was restored.</summary>
    public bool WasRestored { get; init; }

    /// <summary>True for a place to try, whose data nobody needs to keep.</summary>
    public bool IsSandbox { get; init; }

    /// <summary>True to refuse all changes to the database.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>True for a copy in a backup. Anchors that were written after it may be beyond its end.</summary>
    public bool IsBackupCopy { get; init; }

    /// <summary>True for the copy of a trial restore, which nothing else may open.</summary>
    public bool IsTrialRestore { get; init; }

    /// <summary>
    /// How long a start waits for another process that is about to end, and a process that has lost its lock tries to
    /// get it back.
    /// </summary>
    public TimeSpan ProcessLockTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The number of events after which an anchor is written.</summary>
    public long EventsPerAnchor { get; init; } = 10_000;

    /// <summary>The maximum time between an event and its anchor.</summary>
    public TimeSpan MaxAnchorDelay { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The time after which an idle transaction is rolled back. Shorter than <see cref="LockTimeout"/>, so that waiting
    /// writes succeed.
    /// </summary>
    public TimeSpan IdleTransactionTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a write waits for the lock.</summary>
    public TimeSpan LockTimeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>The time limit for a statement.</summary>
    public TimeSpan StatementTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a request for verification runs before it returns its partial result.</summary>
    public TimeSpan VerificationSliceTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Called by everything that needs an existing database. Opening a missing SQLite file would create one.
    /// </summary>
    /// <exception cref="StartRefusedException">There is no SQLite file in the data folder.</exception>
    public void DemandDatabaseExists()
    {
        if (PostgresConnectionString is null && !File.Exists(Path.Combine(DataFolder, DataFiles.Sqlite)))
        {
            throw new StartRefusedException(
                $"There is no {DataFiles.Sqlite} in '{DataFolder}': give the data folder of the installation with --data."
            );
        }
    }

    /// <summary>The same settings for rare work that reads the whole database.</summary>
    public StorageOptions WithLongStatementTimeout() => this with { StatementTimeout = TimeSpan.FromHours(1) };
}
