namespace NetworkBackend.Monitoring;

/// <summary>Decides which members of the cluster operators see, and in which state.</summary>
internal static class SiloOverview
{
    /// <summary>
    /// The latest process at each address. Earlier ones were replaced, and would look like silos that are missing.
    /// </summary>
    public static ImmutableArray<ClusterMember> LatestPerAddress(IEnumerable<ClusterMember> members) =>
        [
            .. members
                .GroupBy(it => it.SiloAddress.Endpoint)
                .Select(atAddress => atAddress.MaxBy(it => (it.Status != SiloStatus.Dead, it.SiloAddress.Generation))!)
                .OrderBy(it => it.SiloAddress.Endpoint.Address.ToString(), StringComparer.Ordinal)
                .ThenBy(it => it.SiloAddress.Endpoint.Port),
        ];

    /// <param name="member">What the cluster has agreed on, which lags behind by several seconds.</param>
    /// <param name="grains">The number of activations that the silo has just reported; null if it has not.</param>
    public static SiloView ToView(ClusterMember member, int? grains)
    {
        var state = member.Status switch
        {
            SiloStatus.Active => grains is null ? SiloState.Unresponsive : SiloState.Active,
            SiloStatus.ShuttingDown or SiloStatus.Stopping => SiloState.Stopping,
            SiloStatus.Dead => SiloState.Dead,
            _ => SiloState.Joining,
        };
        var (version, started) = SiloLabel.Parse(member.Name);
        return new(member.SiloAddress.Endpoint.ToString(), state, version, started, grains);
    }
}
