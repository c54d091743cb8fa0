namespace NetworkBackend.Silo.Engine.Probes;

/// <summary>The result of a probe.</summary>
internal abstract record ProbeResult
{
    /// <summary>
    /// The silo has responded. Silos are named as in Orleans, by address and start, so a new process on the same port
    /// is another silo.
    /// </summary>
    /// <param name="SiloIdentity">The silo itself.</param>
    /// <param name="DeadSilos">The silos that the cluster has declared dead, as far as this one knows.</param>
    public sealed record Responded(string SiloIdentity, ImmutableArray<string> DeadSilos) : ProbeResult;

    /// <summary>Nothing arrived in time: the silo hangs, is cut off, is overloaded or has not joined yet.</summary>
    public sealed record TimedOut : ProbeResult;

    /// <summary>No silo listens there, or the connection to it has broken.</summary>
    public sealed record Refused : ProbeResult;
}
