namespace NetworkBackend.Monitoring;

/// <summary>Tells operators the state of the installation. Stateless; any key works.</summary>
[Alias("status-queries"), GrainKey('q', "status")]
public interface IStatusQueries : IGrainWithStringKey
{
    /// <summary>
    /// Asks all parts at once, and waits two seconds at most. A part that fails or hangs is reported as such. Only for
    /// operators.
    /// </summary>
    [Alias("read")]
    Task<Outcome<InstallationStatus>> GetStatus(Caller by, CancellationToken cancellation);

    /// <summary>The troubles of the status without their details, for health checks and metrics.</summary>
    [Alias("troubles")]
    Task<ImmutableArray<TroubleKind>> ListTroubles(CancellationToken cancellation);
}
