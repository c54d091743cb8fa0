namespace NetworkBackend.Activities;

/// <summary>
/// Passes an organisation's new name on to its activities, through the grain that watches centres and offerings for
/// changes.
/// </summary>
[GrainType("renaming")]
internal sealed class RenamingGrain(IEventStore store) : Grain, IRenamingGrain
{
    public async Task<bool> DispatchOutbox(CancellationToken cancellation)
    {
        // The watcher finds the new name by itself, and tries again after a failure.
        await GrainFactory.VenueChangeRelay.RelayPendingChanges(cancellation);
        var stream = this.GetGrainId().ToString();
        var messages = await store.ReadOutbox(stream, cancellation);
        await Task.WhenAll(messages.Select(it => store.MarkDelivered(stream, it.Version, cancellation)));
        return true;
    }
}
