using Orleans.Placement;
using Orleans.Runtime.Placement;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// Activates a grain on the silo that has run longest. For grains that write to the same stream, as all updates do to the feed of all: they commit one after
/// another wherever they are, but only those on one silo can share a commit
/// (docs/design/storage.md#the-time-under-the-lock).
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OnOldestSiloAttribute() : PlacementAttribute(new OldestSiloPlacement());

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
