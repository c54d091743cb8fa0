using NetworkBackend.Agendas;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>How the owner takes an invitation back, or removes an organiser. Pure.</summary>
/// <remarks>
/// A removal records the events of a leaving, so that both end the same access. It does not decline for a host: the
/// activity stays in its house, and the centre is asked about that like any other host.
/// </remarks>
internal static class OrganiserRemovals
{
    public static Refusal? CheckIsOwner(Activity activity, Caller by) =>
        activity.CheckIsOrganiser(by) ?? (by.MayEditFor(activity.Owner) ? null : ActivityRefusals.OwnerRemoves);

    public static Decision<ActivityEvent> Remove(
        Activity activity,
        Caller by,
        OrganiserRemoval removal,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        if (CheckIsOwner(activity, by) is { } refusal)
        {
            return refusal;
        }

        var organisation = removal.Organisation;
        return activity.OrganiserList.ConsentOf(organisation) switch
        {
            null => Decision.AlreadySo,
            ConsentState.Owner => ActivityRefusals.OwnerInvited,
            ConsentState.Invited or ConsentState.Declined => new OrganiserUninvited(organisation),
            ConsentState.Accepted when removal.IsInvitationOnly => ActivityRefusals.HasAccepted,
            ConsentState.Accepted => Withdraw(activity, organisation, now)
                .Then(events => RemoveFromPartners(activity.With(events), organisation, now))
                .Then(events => KeepHouse(activity, activity.With(events), organisation, venues, now)),
            _ when activity.OrganiserList.RemovedIds.Contains(organisation) => Decision.AlreadySo,

            // One that has left a draft by itself could otherwise return.
            _ => Withdraw(activity, organisation, now),
        };
    }

    public static Decision<ActivityEvent> Acknowledge(Activity activity, Caller by, OrganisationId organisation)
    {
        if (!by.MayEditFor(organisation))
        {
            return ActivityRefusals.NotYourCentre;
        }

        return activity.RemovalUnreadBy.Contains(organisation)
            ? new RemovalSeen { FormerOrganiser = organisation }
            : Decision.AlreadySo;
    }

    public static Activity WithoutInvitation(Activity activity, OrganisationId organisation) =>
        activity with
        {
            CoOrganiserConsents = activity.CoOrganiserConsents.RemoveAll(it => it.Id == organisation),
            InvitedMembers = activity.InvitedMembers.RemoveAll(it => it.Id == organisation),
            DatePoll = activity.DatePoll.WithoutAnswerOf(organisation),
            Revision = activity.Revision + 1,
        };

    /// <summary>Adds to the state after a withdrawal that the owner caused it.</summary>
    public static Activity MarkRemoved(Activity before, Activity withdrawn, OrganisationId organisation)
    {
        var wasOrganiser = before.PubliclyShownOrganisers.Contains(organisation);
        return withdrawn with
        {
            CoOrganiserConsents = withdrawn.CoOrganiserConsents.WithRemoved(organisation),
            InvitedMembers = withdrawn.InvitedMembers.WithRemoved(organisation),
            RemovalUnreadBy = wasOrganiser ? before.RemovalUnreadBy.Add(organisation) : before.RemovalUnreadBy,
        };
    }

    private static Decision<ActivityEvent> Withdraw(Activity activity, OrganisationId organisation, DateTimeOffset now)
    {
        if (activity.InvitedMembers.ConsentOf(organisation) is not null)
        {
            return new MemberAnswered(organisation, ConsentState.Withdrawn, now) { IsRemoval = true };
        }

        var leaving = activity.DeclineOrWithdraw(Caller.System, organisation).Events;
        return leaving
            .RemoveAll(it => it is OrganiserWithdrew)
            .Add(new OrganiserWithdrew(organisation) { IsRemoval = true });
    }

    /// <summary>As a partner that co-organises, it would still read the people whom it has signed up.</summary>
    private static Decision<ActivityEvent> RemoveFromPartners(
        Activity activity,
        OrganisationId organisation,
        DateTimeOffset now
    )
    {
        var partners = activity.OrganiserList.PartnersAfterAnswer(
            new MentionAnswered(organisation, Agrees: false, now)
        );
        return ChangeProfile(activity, activity.Facts!.Profile with { Partners = partners }, now);
    }

    /// <summary>An address counts as a centre's house only while the centre organises, so the house gets named.</summary>
    private static Decision<ActivityEvent> KeepHouse(
        Activity before,
        Activity after,
        OrganisationId organisation,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        // A member may newly name only the house of an organiser.
        if (before.IsOwnedByMember || before.ToPlacedActivity(venues).DisplayedPlace.House != organisation)
        {
            return Decision.AlreadySo;
        }

        return ChangeProfile(after, after.Facts!.Profile with { Location = Location.At(organisation) }, now);
    }

    private static Decision<ActivityEvent> ChangeProfile(
        Activity activity,
        ActivityProfile profile,
        DateTimeOffset now
    ) =>
        profile == activity.Facts!.Profile
            ? Decision.AlreadySo
            : new ActivityChanged(activity.Facts with { Profile = profile }, activity.SeatRules, now);
}
