using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>What applies to every command of an organiser, judged by its events. Pure.</summary>
/// <param name="By">The caller.</param>
/// <param name="ClosedCentreIds">
/// The closed centres among the organisers, and among those that the command names.
/// </param>
/// <param name="NetworksCallerMayName">The networks that the caller may name for the activity.</param>
/// <param name="Venues">The houses and offerings.</param>
internal sealed record OrganiserCommandChecks(
    Caller By,
    ImmutableArray<OrganisationId> ClosedCentreIds,
    ImmutableArray<NetworkId> NetworksCallerMayName,
    VenueLookup Venues
)
{
    /// <summary>True if staff have said that the place only has a new spelling.</summary>
    public bool IsPlaceCorrection { get; init; }

    /// <summary>Refuses what closed centres and networks rule out, and adds whom the decision notifies.</summary>
    public Decision<ActivityEvent> EnforceAndAddNotifications(
        Activity activity,
        Decision<ActivityEvent> decision,
        DateTimeOffset now
    )
    {
        // An organiser reads the participants, and the former leader may work there now.
        var invitesOrganiser = decision.Events.Any(it => it is OrganisersInvited { Centres.IsEmpty: false });
        if (By.HasKeyOfFormerLeader && invitesOrganiser)
        {
            return KeyRefusals.OfFormerLeader;
        }

        if (ClosedOrganisers.MustLeaveBefore(activity, decision.Events, now))
        {
            decision = ClosedOrganisers.WithdrawFirst(activity, decision, ClosedCentreIds);
        }

        decision = decision.RefuseIfCentreClosed(ClosedCentreIds, activity.OrganisationsJoining);
        decision = activity.EnforceNetworkRules(decision, By, NetworksCallerMayName);
        decision = decision.Then(events => NotifyMentioned(activity, activity.With(events)));
        decision = decision.Then(events => NotifyHost(activity, activity.With(events), now));
        decision = WithThankYouMail(activity, decision, now);
        decision = activity.WithChangeNotifications(decision, By, Venues, now, IsPlaceCorrection);
        decision = decision.Then(events => NotifyOfNewTitle(activity, events));
        return decision.Then(events => NotifyOwnerOfDecline(activity, events));
    }

    /// <summary>Notifies the other organisers, unless a changed schedule notifies them anyway.</summary>
    private Decision<ActivityEvent> NotifyOfNewTitle(Activity before, ImmutableArray<ActivityEvent> events)
    {
        if (before.Facts is null || events.Any(it => it is ScheduleChanged or ActivityReshaped { Told: not null }))
        {
            return Decision.AlreadySo;
        }

        var title = before.Facts.Profile.Title;
        var hasNewTitle = events.OfType<ActivityChanged>().Any(it => it.Facts.Profile.Title != title);
        ImmutableArray<OrganisationId> others = [.. before.PubliclyShownOrganisers.Where(it => it != By.Organisation)];
        return hasNewTitle && !others.IsEmpty
            ? new OrganisersTold(others, HasNewTitle: true) { By = By.Organisation }
            : Decision.AlreadySo;
    }

    /// <summary>A closed centre that is taken off the activity has not declined.</summary>
    private Decision<ActivityEvent> NotifyOwnerOfDecline(Activity before, ImmutableArray<ActivityEvent> events)
    {
        var declining = events.Select(DecliningOrganisation).OfType<OrganisationId>().Except(ClosedCentreIds);
        return declining.ToArray() is [var sender, ..]
            ? new OrganisersTold([before.Owner], HasNewTitle: false) { By = sender }
            : Decision.AlreadySo;
    }

    private static OrganisationId? DecliningOrganisation(ActivityEvent change) =>
        change switch
        {
            OrganiserWithdrew { IsRemoval: true } or MemberAnswered { IsRemoval: true } => null,
            OrganiserDeclined declined => declined.Centre,
            OrganiserWithdrew withdrew => withdrew.Centre,
            MemberAnswered { Consent: not ConsentState.Accepted } answer => answer.Member,
            MentionAnswered { Agrees: false } answer => answer.Organisation,
            _ => null,
        };

    /// <summary>A host that is invited or co-organises is notified of changes in that role.</summary>
    public static Decision<ActivityEvent> NotifyHost(Activity before, Activity after, DateTimeOffset now)
    {
        if (!before.IsPublic || before.VenueCentre is not { } host || after.OrganisersAndInvitees.Contains(host))
        {
            return Decision.AlreadySo;
        }

        var hasLeft = after.VenueCentre != host;
        var isGivenUp =
            before.HaltState == ActivityHaltState.Postponed
            && (hasLeft || after.HaltState == ActivityHaltState.Cancelled);
        var change = before.Mentions.HostChangeToNotify(host, DaysOf(before), DaysOf(after), hasLeft, isGivenUp);
        return change is null ? Decision.AlreadySo : new OrganisationsNamed([host]) { Change = change };

        ImmutableArray<HostedDay> DaysOf(Activity activity) =>
            HostedDays.OfActivity(
                activity.Facts!,
                activity.ScheduleDoubts,
                host,
                activity.HaltState != ActivityHaltState.None,
                now
            );
    }

    public static Decision<ActivityEvent> NotifyMentioned(Activity before, Activity after)
    {
        var namedIds = after.Mentions.OrganisationsToNotify(
            before.MentionedOrganisations,
            after.MentionedOrganisations
        );
        return namedIds.IsEmpty ? Decision.AlreadySo : new OrganisationsNamed(namedIds);
    }

    /// <summary>Thanks those who attended, when the activity is marked as held for the first time.</summary>
    private static Decision<ActivityEvent> WithThankYouMail(
        Activity activity,
        Decision<ActivityEvent> decision,
        DateTimeOffset now
    )
    {
        if (activity.Phase >= ActivityPhase.Held || !decision.Events.Any(it => it is ActivityHeld))
        {
            return decision;
        }

        var attended = activity.Seats.All.Values.Where(it =>
            it is { IsSeatedOrWaiting: true, State: RegistrationState.Attended }
        );
        var thanks = ParticipantMail.QueueForParticipantsStatements(
            attended.Select(it => it.Id),
            ParticipantMail.Thanks,
            now
        );
        return decision.Writing(thanks);
    }
}
