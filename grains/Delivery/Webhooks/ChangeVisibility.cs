using NetworkBackend.Agendas;

namespace NetworkBackend.Webhooks;

/// <summary>
/// Holds webhooks back until every output shows their change. Its writer may still be waiting for that, or have
/// crashed.
/// </summary>
internal sealed class ChangeVisibility(IGrainFactory grains, IReadModel readModel, CommitAnnouncer announcer)
    : ISingleton
{
    public Task AnnounceAndWaitForPosition(long position) => announcer.AnnounceAndWaitForGateways(position);

    /// <summary>Waits for the changes after one position and up to another, and for what follows from them.</summary>
    public async Task WaitUntilChangesAreVisible(long after, long until, CancellationToken cancellation)
    {
        var resources = await readModel.Query(
            $"SELECT resource FROM change WHERE seq > {after} AND seq <= {until}",
            row => row.Text("resource"),
            cancellation
        );
        if (resources.Any(it => it is "centre" or "member" or "offering"))
        {
            await DependentItems.CatchUp(grains);
        }

        await AnnounceAndWaitForPosition(until);
    }
}
