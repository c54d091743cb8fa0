namespace NetworkBackend.Silo.Hosting;

/// <summary>What a trial restore should try.</summary>
/// <param name="Folder">A backup, or a folder of backups, of which the newest is tried.</param>
/// <param name="ScratchDatabase">For PostgreSQL: an empty database, by its name or a connection string.</param>
public sealed record TrialRequest(string Folder, string? ScratchDatabase)
{
    /// <summary>True for a job that nobody watches: if no trial can be made, it records why, and succeeds.</summary>
    public bool MaySkip { get; init; }
}
