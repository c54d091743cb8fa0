using Orleans.Placement;
using Orleans.Runtime.Placement;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Activates a grain on the silo that has run longest. For grains that write to the same stream, as all updates do to
/// the feed of all: they commit one after another wherever they are, but only those on one silo can share a commit.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OnOldestSiloAttribute() : PlacementAttribute(new OldestSiloPlacement());

/// <remarks>
/// <para>The grains of updates, feeds and centres all run on the oldest silo. Publications must commit one after
/// another anyway, because they all write to the feed <c>all</c>. On one silo, they can share commits and call each
/// other without the network.</para>
/// <para>When the oldest silo fails, the grains of all updates, feeds and centres have to move to another silo at
/// once.</para>
/// <para>The oldest silo keeps at most 2,000 update grains in memory, and deactivates the least recently used
/// ones.</para>
/// <para>Rejected alternative: One silo that commits the writes of all silos. Batches would be larger, but every write
/// would cross the network once more with all its rows, and depend on that silo.</para>
/// </remarks>
internal sealed class OldestSiloPlacement : PlacementStrategy;

/// <summary>Every silo chooses the same one without asking the others, and a silo that joins changes nothing.</summary>
internal sealed class OldestSiloDirector : IPlacementDirector
{
    public Task<SiloAddress> OnAddActivation(
        PlacementStrategy strategy,
        PlacementTarget target,
        IPlacementContext context
    )
    {
        var silos = context.GetCompatibleSilos(target);
        var oldest = silos.OrderBy(it => it.Generation).ThenBy(it => it).First();
        return Task.FromResult(IPlacementDirector.GetPlacementHint(target.RequestContextData, silos) ?? oldest);
    }
}
