using System.Collections.Immutable;
using NetworkBackend.Activities;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>What saving the form of an activity would do.</summary>
/// <param name="Activity">The activity as it is.</param>
/// <param name="Outcome">The result of the dry run.</param>
/// <param name="People">Those who would be told.</param>
/// <param name="Reason">The reason that staff have typed so far.</param>
public sealed record ChangePreview(ActivityView Activity, ShapeOutcome Outcome, AffectedPeople People, string Reason)
{
    /// <summary>The participants who would lose their seats.</summary>
    public ImmutableArray<RegistrationView> Losing { get; } =
    [
        .. from change in Outcome.Consequences
           where change is { Was: RegistrationState.Registered, State: RegistrationState.Waitlisted }
           join who in People.Mailed.Concat(People.ToRing) on change.Id equals who.Id
           select who,
    ];
}
