namespace NetworkBackend.Silo.Hosting;

/// <summary>What the restored installation is.</summary>
public enum RestorePurpose
{
    /// <summary>The real server, if it replaces that server's data. Otherwise the restore is refused.</summary>
    Unstated,

    /// <summary>The server that people use.</summary>
    RealServer,

    /// <summary>The same, from the last backup of a server that stays stopped, so that nobody is told of a loss.</summary>
    PlannedMove,

    /// <summary>A second installation, which stays offline.</summary>
    Rehearsal,
}

/// <summary>What to restore.</summary>
/// <param name="Backup">The folder of the backup, or a folder of backups.</param>
/// <param name="Purpose">What the restored installation is.</param>
public sealed record RestoreRequest(string Backup, RestorePurpose Purpose)
{
    /// <summary>True if the journal key is lost, so that the event log is verified only after it is replaced.</summary>
    public bool IsKeyLost { get; init; }
}
