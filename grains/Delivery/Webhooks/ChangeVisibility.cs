using NetworkBackend.Agendas;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Webhooks;

/// <summary>Holds webhooks back until every output shows their change. Its writer may still be waiting for that, or have crashed.</summary>
internal sealed class ChangeVisibility(IGrainFactory grains, IReadModel readModel, CommitAnnouncer announcer) : ISingleton
{
    public Task AwaitPosition(long position) => announcer.Announce(position);

    /// <summary>Waits for the changes after one position and up to another, and for what follows from them.</summary>
    public async Task AwaitChanges(long after, long until, CancellationToken cancellation)
    {
        var changes = await readModel.Query(
            $"SELECT resource, id FROM change WHERE seq > {after} AND seq <= {until}",
            row => (Resource: row.Text("resource"), Id: row.Text("id")), cancellation);
        var organisations = changes.Where(it => it.Resource is "centre" or "member").Select(it => new OrganisationId(it.Id)).ToHashSet();
        if (organisations.Count > 0 || changes.Any(it => it.Resource == "offering"))
        {
            await DependentItems.CatchUp(grains, organisations);
        }

        await AwaitPosition(until);
    }
}
