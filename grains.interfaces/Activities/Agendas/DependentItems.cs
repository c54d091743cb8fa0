using NetworkBackend.Members;

namespace NetworkBackend.Agendas;

/// <summary>
/// Activities and offerings store the address of their house, and announcements the names of their organisers. They ask
/// the grain that has changed, so that grain cannot wait for them. Whoever reports the change to the outside waits instead.
/// </summary>
public static class DependentItems
{
    /// <summary>Returns when they show all changes so far. Never throws: what fails here is repeated in the background.</summary>
    /// <param name="grains">The grains.</param>
    /// <param name="organisations">The centres and members that may have a new name.</param>
    public static async Task CatchUp(IGrainFactory grains, IEnumerable<OrganisationId> organisations)
    {
        const ConfigureAwaitOptions quietly = ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing;
        await grains.HouseWatch.CatchUp(CancellationToken.None).ConfigureAwait(quietly);
        foreach (var organisation in organisations)
        {
            Task renaming = grains.Renaming(organisation).Tell(CancellationToken.None);
            await renaming.ConfigureAwait(quietly);
        }
    }
}
