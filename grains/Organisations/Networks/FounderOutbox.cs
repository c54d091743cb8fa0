using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;

namespace NetworkBackend.Networks;

/// <summary>Makes the organisation that started a network its coordinator, also after a crash.</summary>
internal sealed partial class FounderOutbox(IGrainFactory grains, TimeProvider clock, ILogger<FounderOutbox> log)
    : IScoped
{
    private readonly OutboxDispatcher _dispatcher = new(clock);

    public Task<bool> DispatchAll(
        NetworkId id,
        IJournal<Network, NetworkEvent> journal,
        CancellationToken cancellation
    ) =>
        _dispatcher.DispatchAll(
            journal,
            (_, _) => AppointCoordinator(id, journal.LastCommit.State.Founder!.Value),
            e => DeliveryFailed(e, id),
            cancellation
        );

    private async Task AppointCoordinator(NetworkId id, OrganisationId founder)
    {
        Command command = new(Caller.System, $"network:{id}:founder", "");
        var synced = await grains
            .Membership(id, founder)
            .Sync(command, MembershipView.Coordinator, since: null, CancellationToken.None);
        if (synced.Code is { } code)
        {
            throw new StorageException(code, "The founder's membership was refused.");
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The network {Network} has no coordinator yet; it is tried again"
    )]
    private partial void DeliveryFailed(Exception error, NetworkId network);
}
