using NetworkBackend.Agendas;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Activities;

/// <summary>
/// What becomes of a coming activity when one of its centres closes down, whose staff must not learn who signs up from
/// then on. Pure.
/// </summary>
/// <remarks>
/// Reopening the centre undoes none of it: the sign-up form has not named the centre meanwhile, and only staff know
/// whether their own activity still takes place.
/// </remarks>
internal static class ClosedOrganisers
{
    /// <summary>The owner closes the sign-up, and any other centre leaves. Past activities stay as they were.</summary>
    public static Decision<ActivityEvent> Leave(
        Activity activity,
        OrganisationId centre,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        if (!IsComing(activity, now))
        {
            return Decision.AlreadySo;
        }

        if (centre == activity.Owner)
        {
            return activity.Timeline.IsRegistrationOpen ? new RegistrationClosed(now) : Decision.AlreadySo;
        }

        var isOrganiserOrInvitee = activity.OrganisersAndInvitees.Contains(centre);
        var registersOwnPeople = activity.OrganiserList.Partners.Contains(new(centre, PartnerRole.CoOrganiser));
        return isOrganiserOrInvitee || registersOwnPeople
            ? activity.AnswerInAllRoles(Caller.System, centre, agrees: false, venues, now)
            : Decision.AlreadySo;
    }

    /// <summary>True if these events let people sign up whom a closed co-organiser has not seen yet.</summary>
    public static bool MustLeaveBefore(Activity activity, ImmutableArray<ActivityEvent> events, DateTimeOffset now)
    {
        if (events.Any(it => it is ActivityConfirmed or RegistrationOpened))
        {
            return true;
        }

        // A cancelled or past activity kept its closed organisers, and can get a new date.
        var isReshaped = events.Any(it => it is ActivityReshaped);
        return isReshaped && !IsComing(activity, now) && IsComing(activity.With(events), now);
    }

    /// <summary>
    /// Withdraws closed co-organisers before the events of a decision, so that they never see who signs up.
    /// </summary>
    public static Decision<ActivityEvent> WithdrawFirst(
        Activity activity,
        Decision<ActivityEvent> decision,
        ImmutableArray<OrganisationId> closed
    )
    {
        if (decision.Events.IsDefaultOrEmpty)
        {
            return decision;
        }

        var withdrawals = activity
            .CoOrganiserConsents.AcceptedIds.Intersect(closed)
            .SelectMany(it => activity.DeclineOrWithdraw(Caller.System, it).Events);
        return decision with { Events = [.. withdrawals, .. decision.Events] };
    }

    /// <summary>
    /// The organisations that begin or join something with an event. A partner that gets another role joins anew.
    /// </summary>
    public static IEnumerable<OrganisationId> OrganisationsJoining(this Activity activity, ActivityEvent change) =>
        change switch
        {
            ActivityProposed proposed => proposed
                .Facts.Profile.Partners.Select(partner => partner.Id)
                .Append(proposed.Owner),
            ActivityChanged changed => changed
                .Facts.Profile.Partners.Except(activity.Facts!.Profile.Partners)
                .Select(partner => partner.Id),
            OrganisersInvited invited => invited.Centres,
            OrganiserAccepted accepted => [accepted.Centre],
            ActivityConfirmed
            or RegistrationOpened
            or ActivityReshaped { To: not (ActivityShape.Cancelled or ActivityShape.Postponed) } => [activity.Owner],
            _ => [],
        };

    /// <summary>
    /// Refuses the people whom organisers could otherwise add while the sign-up is closed. Those who came to a past
    /// activity can still be added.
    /// </summary>
    public static Refusal? CheckTakesParticipants(Activity activity, bool isOwnerClosed, DateTimeOffset now) =>
        isOwnerClosed && IsComing(activity, now) ? ActivityRefusals.NotOpen : null;

    private static bool IsComing(Activity activity, DateTimeOffset now) =>
        activity switch
        {
            { Phase: ActivityPhase.Unknown or >= ActivityPhase.Held } => false,
            { HaltState: ActivityHaltState.Cancelled } => false,
            { HaltState: ActivityHaltState.Postponed } => true,
            _ => !activity.Schedule.IsPast(now),
        };
}
