using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Activities;

/// <summary>What networks decide about an activity, and which of them it may name. Pure.</summary>
internal static class ActivityNetworkDecisions
{
    extension(Activity activity)
    {
        public Decision<ActivityEvent> RemoveNetwork(NetworkRemoval removal, DateTimeOffset now) =>
            activity.Networks.Remove(removal, activity.IsPublic ? activity.Facts!.Profile.Network : null, now);

        public Decision<ActivityEvent> AcknowledgeNetworkRemoval(
            Caller by,
            NetworkId network,
            ImmutableArray<string> reasons
        ) => activity.CheckCanAnswer(by, activity.Owner) ?? activity.Networks.EraseReason(network, reasons);

        /// <summary>Checks what a decision leads to, because several commands publish, or change the place.</summary>
        /// <param name="by">Operators may record activities of former members, and of networks that have ended.</param>
        /// <param name="open">The networks that the caller may name.</param>
        public Decision<ActivityEvent> EnforceNetworkRules(
            Decision<ActivityEvent> decision,
            Caller by,
            ImmutableArray<NetworkId> open
        )
        {
            if (decision.Events.IsDefaultOrEmpty)
            {
                return decision;
            }

            var after = activity.With(decision.Events);
            var network = after.Facts!.Profile.Network;
            if (activity.Networks.WasRemovedFrom(network))
            {
                return NetworkRefusals.Removed;
            }

            var mayName = network is { } named && (by.IsOperator || open.Contains(named));
            return decision.WithFallbackRefusal(
                after.IsOwnedByMember
                    ? CheckForMember(activity, after, mayName)
                    : CheckForCentre(activity, network, mayName)
            );
        }
    }

    private static Refusal? CheckForCentre(Activity before, NetworkId? network, bool mayName)
    {
        var namesNewNetwork = network is not null && network != before.Facts?.Profile.Network;
        return namesNewNetwork && !mayName ? NetworkRefusals.NotOpenToOwner : null;
    }

    private static Refusal? CheckForMember(Activity before, Activity after, bool mayName)
    {
        var profile = after.Facts!.Profile;
        var isNew = before.Facts is null || after.IsPublic != before.IsPublic;
        if (!mayName && (isNew || profile.Network != before.Facts!.Profile.Network))
        {
            return MemberActivityRefusals.NoNetwork;
        }

        // A draft may name the premises of a centre that is still being asked.
        var hosts = after.IsPublic
            ? after.CoOrganiserConsents.AcceptedIds
            : after.CoOrganiserConsents.AcceptedOrInvitedIds;
        var hasNewPlace = isNew || profile.Location != before.Facts!.Profile.Location;
        if (hasNewPlace && profile.Location?.Centre is { } house && !hosts.Contains(house))
        {
            return MemberActivityRefusals.HouseNotAccepted;
        }

        return profile.Offering is null ? null : MemberActivityRefusals.HasOffering;
    }
}
