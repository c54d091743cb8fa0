using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

[GrainType("renaming")]
internal sealed class RenamingGrain(IEventStore store, IReadModel readModel, TimeProvider clock) : Grain, IRenamingGrain
{
    public async Task<bool> Tell(CancellationToken cancellation)
    {
        // The messages first: one that is written later belongs to a name that may not be read here.
        var stream = this.GetGrainId().ToString();
        var messages = await store.ReadOutbox(stream, cancellation);
        if (messages.IsEmpty)
        {
            return true;
        }

        var id = GrainAccess.IdOf(this.GetPrimaryKeyString());
        var amongOthers = $"%\"{id}\"%";
        var coming = await readModel.Query(
            $"""
            SELECT id FROM activity_row WHERE (owner = {id} OR others LIKE {amongOthers})
              AND (dated > {clock.Now()} OR state = {ActivityState.Postponed.Word()})
            """,
            row => new ActivityId(row.Text("id")), cancellation);
        foreach (var activity in coming)
        {
            if (!await GrainFactory.Activity(activity).RefreshAnnouncement(cancellation))
            {
                return false;
            }
        }

        await Task.WhenAll(messages.Select(it => store.MarkDelivered(stream, it.Version, cancellation)));
        return true;
    }
}
