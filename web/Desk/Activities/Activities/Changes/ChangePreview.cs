using NetworkBackend.Activities;

namespace NetworkBackend.Web.Desk.Activities.Changes;

/// <summary>What saving the form of an activity would do.</summary>
/// <param name="Activity">The activity as it is.</param>
/// <param name="DryRunOutcome">The result of the dry run.</param>
/// <param name="PeopleToNotify">Those who would be told.</param>
/// <param name="TypedReason">The reason that staff have typed so far.</param>
public sealed record ChangePreview(
    ActivityView Activity,
    ScheduleChangeResult DryRunOutcome,
    AffectedPeople PeopleToNotify,
    string TypedReason
)
{
    /// <summary>The participants who would lose their seats.</summary>
    public ImmutableArray<ScheduleChangeConsequence> SeatLosses => [.. DryRunOutcome.Consequences.Where(LosesSeat)];

    /// <summary>The same people, as far as the caller may see them just now.</summary>
    public IEnumerable<RegistrationView> VisiblePeopleLosingSeats =>
        SeatLosses.Join(
            PeopleToNotify.ToEmail.Concat(PeopleToNotify.ToCall),
            it => it.Id,
            it => it.Id,
            (_, registration) => registration
        );

    /// <summary>How many of the others have to choose again. Their state decides what no answer leads to.</summary>
    public IEnumerable<KeyValuePair<RegistrationState, int>> MustChooseAgainCountByState =>
        DryRunOutcome
            .Consequences.Where(it => it.HasToChoose && !LosesSeat(it))
            .CountBy(it => it.State)
            .OrderBy(it => it.Key);

    /// <summary>How many of the rest get each state.</summary>
    public IEnumerable<KeyValuePair<RegistrationState, int>> RemainingPeopleCountByState =>
        DryRunOutcome.Consequences.Where(it => !it.HasToChoose && !LosesSeat(it)).CountBy(it => it.State);

    private static bool LosesSeat(ScheduleChangeConsequence change) =>
        change is { Was: not RegistrationState.Waitlisted, State: RegistrationState.Waitlisted };
}
