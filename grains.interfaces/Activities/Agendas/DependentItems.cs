namespace NetworkBackend.Agendas;

/// <summary>
/// Activities and offerings store the address of their house, and announcements the names of their organisers. They ask
/// the grain that has changed, so that grain cannot wait for them. Whoever reports the change to the outside waits
/// instead.
/// </summary>
public static class DependentItems
{
    /// <summary>
    /// Returns when they show all changes so far. Never throws: what fails here is repeated in the background.
    /// </summary>
    public static async Task CatchUp(IGrainFactory grains)
    {
        const ConfigureAwaitOptions quietly =
            ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing;
        await grains.VenueChangeRelay.RelayPendingChanges(CancellationToken.None).ConfigureAwait(quietly);
    }

    /// <summary>The same. The watcher finds renamed organisations by itself, so the list makes no difference.</summary>
    public static Task CatchUp(IGrainFactory grains, IEnumerable<OrganisationId> organisations)
    {
        ArgumentNullException.ThrowIfNull(organisations);
        return CatchUp(grains);
    }
}
