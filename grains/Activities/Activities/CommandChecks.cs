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
/// <param name="OpenNetworks">The networks in which the owner may begin something.</param>
/// <param name="Surroundings">The houses and offerings.</param>
internal sealed record CommandChecks(
    Caller By, ImmutableArray<OrganisationId> Closed, ImmutableArray<NetworkId> OpenNetworks, Surroundings Surroundings)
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
        decision = WithThanks(activity, decision, now);
        return activity.WithNotices(decision, By, Surroundings, now, IsPlaceCorrection);
    }

    private static Decision<ActivityEvent> TellNamed(Activity before, Activity after)
    {
        var named = after.Mentions.ToTell(before.Mentioned, after.Mentioned);
        return named.IsEmpty ? Decision.AlreadySo : new OrganisationsNamed(named);
    }

    /// <summary>Thanks those who attended, when the activity is marked as held for the first time.</summary>
    private static Decision<ActivityEvent> WithThanks(
        Activity activity, Decision<ActivityEvent> decision, DateTimeOffset now)
    {
        if (activity.Phase >= ActivityPhase.Held || !decision.Events.Any(it => it is ActivityHeld))
        {
            return decision;
        }

        var attended = activity.Seats.All.Values.Where(
            it => it is { TakesPart: true, State: RegistrationState.Attended });
        var thanks = ParticipantMail.Tell(attended.Select(it => it.Id), ParticipantMail.Thanks, now);
        return decision with { Personal = [.. decision.Personal ?? [], .. thanks] };
    }
}
