using NetworkBackend.Waiting;

namespace NetworkBackend.Attention;

/// <summary>Finds the organisations that a task comes from. Several answers or applications make one task.</summary>
internal sealed class TaskSenders(IReadModel readModel, IGrainFactory grains) : ISingleton
{
    public async Task<ImmutableArray<OrganisationId>> FindSenders(
        WaitingTask task,
        Caller reader,
        CancellationToken cancellation
    )
    {
        if (task is { Type: WaitingTypes.Answered, Update: { } update })
        {
            var found = await grains.Update(update).Get(reader, cancellation);
            return found.Value?.Answered ?? [];
        }

        if (task is { Type: WaitingTypes.Application, Network: { } network })
        {
            return await readModel.Query(
                $"SELECT member FROM membership_row WHERE network = {network.Value} AND state = 'applied' ORDER BY member",
                row => new OrganisationId(row.Text("member")),
                cancellation
            );
        }

        return task.AskedBy is { } sender ? [sender] : [];
    }
}
