using System.Collections.Frozen;
using Orleans.Metadata;

namespace NetworkBackend.Monitoring;

/// <summary>
/// Counts silos and grains. The members come from this silo's memory, and each is asked by itself: Orleans' queries for
/// the whole cluster read the database first, and fail if one silo does.
/// </summary>
internal sealed class ClusterCensus(
    IClusterMembershipService membership,
    IClusterManifestProvider manifests,
    IGrainFactory grains,
    StatusProbes probes
) : ISingleton
{
    /// <summary>The grain types of this program by the names of their classes, without those of Orleans.</summary>
    private readonly FrozenDictionary<string, string> _types = manifests
        .LocalGrainManifest.Grains.Where(it =>
            ClassNameOf(it.Value).StartsWith("NetworkBackend.", StringComparison.Ordinal)
        )
        .ToFrozenDictionary(it => ClassNameOf(it.Value), it => it.Key.ToString()!, StringComparer.Ordinal);

    public async Task<(ImmutableArray<SiloView> Silos, ImmutableArray<GrainCount> Grains)> CountSilosAndGrains(
        CancellationToken cancellation
    )
    {
        var members = SiloOverview.LatestPerAddress(membership.CurrentSnapshot.Members.Values);
        var counts = await Task.WhenAll(members.Select(it => Count(it, cancellation)));
        var byType = counts
            .SelectMany(it => it ?? [])
            .GroupBy(it => it.Type, StringComparer.Ordinal)
            .Select(type => new GrainCount(type.Key, type.Sum(it => it.Activations)))
            .OrderByDescending(it => it.Activations)
            .ThenBy(it => it.Type, StringComparer.Ordinal);
        return (
            [.. members.Zip(counts, (member, count) => SiloOverview.ToView(member, count?.Sum(it => it.Activations)))],
            [.. byType]
        );
    }

    /// <summary>A silo has the dashboard's grain types only if it was started with the option.</summary>
    public bool HasOrleansDashboard() =>
        manifests.Current.Silos.Values.All(silo =>
            silo.Grains.Values.Any(it => ClassNameOf(it).StartsWith("Orleans.Dashboard.", StringComparison.Ordinal))
        );

    private static string ClassNameOf(GrainProperties grain) =>
        grain.Properties.GetValueOrDefault(WellKnownGrainTypeProperties.FullTypeName, "");

    /// <summary>Null if the silo is not active, or does not respond.</summary>
    private async Task<GrainCount[]?> Count(ClusterMember silo, CancellationToken cancellation)
    {
        if (silo.Status != SiloStatus.Active)
        {
            return null;
        }

        var (_, statistics) = await probes.ProbeWithTimeLimit(
            token => grains.GetGrain<IManagementGrain>(0).GetSimpleGrainStatistics([silo.SiloAddress], token),
            cancellation
        );
        return statistics?.Select(ToGrainCount).OfType<GrainCount>().ToArray();
    }

    /// <summary>Orleans names the class, followed by its type arguments and its assembly.</summary>
    private GrainCount? ToGrainCount(SimpleGrainStatistic statistic) =>
        _types.TryGetValue(statistic.GrainType.Split(',', '[')[0], out var type)
            ? new(type, statistic.ActivationCount)
            : null;
}
