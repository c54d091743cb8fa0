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

    /// <summary>
    /// Declares that other programs make the backups, or takes that back. The declaration also ends the troubles about
    /// the last copy and the last trial restore.
    /// </summary>
    [Alias("declare-backups")]
    Task<Refusal?> DeclareExternalBackups(Caller by, bool areElsewhere, CancellationToken cancellation);

    /// <summary>Confirms that the two secrets are stored away from the server. It holds until one is replaced.</summary>
    [Alias("confirm-secrets-stored")]
    Task<Refusal?> ConfirmSecretsStored(Caller by, CancellationToken cancellation);

    /// <summary>Declares that an operator watches the server without an uptime service.</summary>
    [Alias("declare-watched")]
    Task<Refusal?> DeclareManualMonitoring(Caller by, CancellationToken cancellation);

    /// <summary>Records that something has polled the overall health check.</summary>
    [Alias("record-health-poll")]
    Task RecordHealthPoll(CancellationToken cancellation);

    /// <summary>
    /// Records whether there is an urgent trouble. After two days without a break, coordinators get a task. The server
    /// calls this every minute.
    /// </summary>
    [Alias("record-urgent-trouble")]
    Task RecordUrgentTrouble(CancellationToken cancellation);
}
