using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Networks;

/// <summary>
/// Ended memberships, invitations and applications, answers that were taken back, and coordinators that are so no
/// longer.
/// </summary>
internal sealed class MembershipRemovals : IRemovals<Membership, MembershipEvent>
{
    private const string Ended = "ended";
    private const string RoleLowered = "role-lowered";
    private const string YesTakenBack = "yes-taken-back";
    private const string Declined = "invitation-declined";
    private const string Coordinator = "coordinator";

    public IEnumerable<Removal> RemovalsIn(Transition<Membership, MembershipEvent> transition)
    {
        var before = transition.Before;
        var after = transition.After;

        // A new invitation alone does not give a membership back.
        if (after.State != before.State && after.State is MembershipState.Left or MembershipState.Active)
        {
            yield return new(Ended) { IsReversed = after.State == MembershipState.Active };
        }

        if (transition.Events is [YesRecorded recorded])
        {
            yield return new(YesTakenBack) { IsReversed = recorded.TakesPart };
        }

        // Only joining reverses the decline of an invitation.
        if (transition.Events is [MemberLeft { IsDeclined: true }])
        {
            yield return new(Declined);
        }
        else if (after.HasDeclined && transition.Events is [.., MembershipAgreed])
        {
            yield return new(Declined) { IsReversed = true };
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

    public Decision<MembershipEvent> DecideRepeatedRemoval(Membership state, Removal removal, RemovalContext context) =>
        removal.ActionCode switch
        {
            Declined when !state.HasDeclined => new MemberLeft(state.Until ?? context.Today) { IsDeclined = true },
            YesTakenBack when state.HasRecordedYes => new YesRecorded(TakesPart: false),
            _ when state.State == MembershipState.Left => Decision.AlreadySo,
            Ended => new MemberLeft(context.Today),
            RoleLowered when state.Role != removal.AffectedIdsOrDates => new MembershipRoleChanged(
                removal.AffectedIdsOrDates
            ),
            _ => Decision.AlreadySo,
        };
}
