namespace NetworkBackend.Monitoring;

/// <summary>What operators tell the installation about itself. Stateless; any key works.</summary>
[Alias("maintenance"), GrainKey('q', "maintenance")]
public interface IMaintenanceGrain : IGrainWithStringKey
{
    /// <summary>
    /// Ends the doubt in the clock. Returns false if the clock no longer shows about the time that the operator saw.
    /// </summary>
    [Alias("confirm-clock")]
    Task<Outcome<bool>> ConfirmClock(Caller by, DateTimeOffset seen, CancellationToken cancellation);

    /// <summary>Declares that other programs make the backups, or takes that back.</summary>
    [Alias("declare-backups")]
    Task<Refusal?> DeclareBackups(Caller by, bool areElsewhere, CancellationToken cancellation);

    /// <summary>
    /// Declares that the backups are no longer copied to another machine. The next recorded copy takes that back.
    /// </summary>
    [Alias("declare-copying-stopped")]
    Task<Refusal?> DeclareCopyingStopped(Caller by, CancellationToken cancellation);
}
