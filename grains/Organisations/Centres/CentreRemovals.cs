using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Centres;

/// <summary>Centres that have closed down. The successor is not repeated, because the backup may lack it.</summary>
internal sealed class CentreRemovals : IRemovals<Centre, CentreEvent>
{
    private const string ClosedDown = "closed-down";

    public IEnumerable<Removal> In(Transition<Centre, CentreEvent> change) =>
        Removal.When(ClosedDown, change.Before.Closing is not null, change.After.Closing is not null);

    public Decision<CentreEvent> Repeat(Centre state, Removal removal, RemovalContext context) =>
        state.Closing is null ? new CentreClosed(new(context.Now, Successor: null)) : Decision.AlreadySo;
}
