namespace NetworkBackend.Monitoring;

/// <summary>Asks the database about itself.</summary>
internal interface IDatabaseProbe
{
    DatabaseEngine Engine { get; }

    DiskStatus Disk { get; }

    /// <exception cref="NetworkBackend.Journals.StorageException">The database is unavailable.</exception>
    Task<DatabaseFacts> ReadDatabaseFacts(CancellationToken cancellation);
}
