using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>What applies to every command of an organiser, judged by its events. Pure.</summary>
/// <param name="By">The caller.</param>
/// <param name="Closed">The closed centres among the organisers, and among those that the command names.</param>
/// <param name="OpenNetworks">The networks that the caller may name for the activity.</param>
/// <param name="Surroundings">The houses and offerings.</param>
internal sealed record CommandChecks(
    Caller By,
    ImmutableArray<OrganisationId> Closed,
    ImmutableArray<NetworkId> OpenNetworks,
    VenueLookup Surroundings
)
{
    /// <summary>True if staff have said that the place only has a new spelling.</summary>
    public bool IsPlaceCorrection { get; init; }

    /// <summary>Refuses what closed centres and networks rule out, and adds whom the decision tells.</summary>
    public Decision<ActivityEvent> Apply(Activity activity, Decision<ActivityEvent> decision, DateTimeOffset now)
    {
        if (decision.Events.Any(it => it is ActivityConfirmed or RegistrationOpened))
        {
            decision = activity.WithoutClosed(decision, Closed);
        }

        decision = decision.UnlessClosed(Closed, activity.Joining);
        decision = activity.WithinNetwork(decision, By, OpenNetworks);
        decision = decision.Then(events => TellNamed(activity, activity.With(events)));
        decision = decision.Then(events => TellHost(activity, activity.With(events), now));
        decision = WithThanks(activity, decision, now);
        decision = activity.WithNotices(decision, By, Surroundings, now, IsPlaceCorrection);
        return decision.Then(events => TellOrganisers(activity, events));
    }

    /// <summary>Tells of a new title and of a partner's no, unless a changed schedule tells them anyway.</summary>
    private Decision<ActivityEvent> TellOrganisers(Activity before, ImmutableArray<ActivityEvent> events)
    {
        if (before.Facts is null || events.Any(it => it is ScheduleChanged or ActivityReshaped { Told: not null }))
        {
            return Decision.AlreadySo;
        }

        var title = before.Facts.Profile.Title;
        var hasNewTitle = events.OfType<ActivityChanged>().Any(it => it.Facts.Profile.Title != title);
        ImmutableArray<OrganisationId> others = [.. before.NamedOrganisers.Where(it => it != By.Organisation)];
        if (hasNewTitle && !others.IsEmpty)
        {
            return new OrganisersTold(others, HasNewTitle: true);
        }

        var hasNo = events.Any(it => it is MentionAnswered { Agrees: false });
        return hasNo ? new OrganisersTold([before.Owner], HasNewTitle: false) : Decision.AlreadySo;
    }

    /// <summary>A host that is invited or co-organises hears of changes in that role.</summary>
    private static Decision<ActivityEvent> TellHost(Activity before, Activity after, DateTimeOffset now)
    {
        if (!before.IsPublic || before.House is not { } host || after.Parties.Contains(host))
        {
            return Decision.AlreadySo;
        }

        var hasLeft = after.House != host;
        var isGivenUp = before.Halt == ActivityHalt.Postponed && (hasLeft || after.Halt == ActivityHalt.Cancelled);
        var change = before.Mentions.ChangeFor(host, DaysOf(before), DaysOf(after), hasLeft, isGivenUp);
        return change is null ? Decision.AlreadySo : new OrganisationsNamed([host]) { Change = change };

        ImmutableArray<HostedDay> DaysOf(Activity activity) =>
            HostedDays.OfActivity(activity.Facts!, activity.Doubts, host, activity.Halt != ActivityHalt.None, now);
    }

    private static Decision<ActivityEvent> TellNamed(Activity before, Activity after)
    {
        var named = after.Mentions.ToTell(before.Mentioned, after.Mentioned);
        return named.IsEmpty ? Decision.AlreadySo : new OrganisationsNamed(named);
    }

    /// <summary>Thanks those who attended, when the activity is marked as held for the first time.</summary>
    private static Decision<ActivityEvent> WithThanks(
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
            it is { TakesPart: true, State: RegistrationState.Attended }
        );
        var thanks = ParticipantMail.Tell(attended.Select(it => it.Id), ParticipantMail.Thanks, now);
        return decision with { ExtraStatements = [.. decision.ExtraStatements ?? [], .. thanks] };
    }
}
