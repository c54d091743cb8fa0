using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

internal sealed partial class UpdateGrain
{
    /// <summary>The recorded reason of the withdrawal. Only the owner reads the coordinator's own words.</summary>
    private const string WithoutNetwork = "Nettverket har tatt ut saken.";

    public async Task<Outcome<NetworkRemoval>> RemoveNetwork(Command command, NetworkRemoval removal, CancellationToken cancellation)
    {
        var isAnnouncement = command.By == Caller.System && removal.Reason is null;
        var refusal = isAnnouncement ? null : await GrainFactory.CheckRemoval(command.By, removal, cancellation);
        var reason = removal.Reason is null ? null : WrittenText.Salted(removal.Reason.Trim());
        var withdrawal = WrittenText.Of("", WithoutNetwork);

        var extras = AppendExtras.Silent with { Texts = reason is null ? [withdrawal] : [withdrawal, reason] };
        var outcome = await Record(
            command,
            it => refusal ?? it.RemoveNetwork(new(removal.Network, reason?.Hash), new(withdrawal.Hash, Clock.Now())),
            extras,
            cancellation);
        return outcome.Select(_ => removal);
    }
}
