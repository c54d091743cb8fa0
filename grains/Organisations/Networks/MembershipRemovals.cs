using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Networks;

/// <summary>Ended memberships, invitations and applications, and coordinators that are so no longer.</summary>
internal sealed class MembershipRemovals : IRemovals<Membership, MembershipEvent>
{
    private const string Ended = "ended";
    private const string RoleLowered = "role-lowered";
    private const string Coordinator = "coordinator";

    public IEnumerable<Removal> In(Transition<Membership, MembershipEvent> change)
    {
        var before = change.Before;
        var after = change.After;

        // A new invitation alone does not give a membership back.
        if (after.State != before.State && after.State is MembershipState.Left or MembershipState.Active)
        {
            yield return new(Ended) { IsReversed = after.State == MembershipState.Active };
        }

        // Any other role replaces the one before, so that the last one is repeated.
        if (after.TookPartAs != before.TookPartAs && before.TookPartAs is { } earlier)
        {
            yield return new(RoleLowered, earlier) { IsReversed = true };
            if (after.Role != Coordinator)
            {
                yield return new(RoleLowered, after.Role);
            }
        }
    }

    public Decision<MembershipEvent> Repeat(Membership state, Removal removal, RemovalContext context) =>
        removal.Kind switch
        {
            _ when state.State == MembershipState.Left => Decision.AlreadySo,
            Ended => new MemberLeft(context.Today),
            RoleLowered when state.Role != removal.Subject => new MembershipRoleChanged(removal.Subject),
            _ => Decision.AlreadySo,
        };
}
