using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Which of the differences between an item and its sender are applied. Pure.</summary>
/// <param name="Applied">The fields that change now.</param>
/// <param name="Waiting">The sender's changes that are neither applied nor declined.</param>
/// <param name="Settled">The sender's changes that need no more attention, and are remembered.</param>
internal sealed record ReconciliationPlan(
    ImmutableArray<ProgrammeField> Applied,
    ImmutableArray<ProgrammeField> Waiting,
    ImmutableArray<ProgrammeField> Settled
)
{
    public static ReconciliationPlan Nothing { get; } = new(Applied: [], Waiting: [], Settled: []);

    /// <summary>The sender's single dates of an offering that wait, although its others may be settled.</summary>
    public ImmutableArray<WeeklyException> WaitingDates { get; init; } = [];

    /// <param name="changedBySender">The fields that the sender has changed, whether or not they differ.</param>
    public static ReconciliationPlan Of(
        Reconciliation reconciliation,
        ProgrammeComparison comparison,
        ImmutableArray<ProgrammeField> changedBySender
    )
    {
        var byOutcome = comparison.Differences.ToLookup(it => Applies(reconciliation, it, comparison.HasSignUps));
        ImmutableArray<ProgrammeField> applied = [.. byOutcome[true].Select(it => it.Field)];
        ImmutableArray<ProgrammeField> waiting = reconciliation.Ticked is null
            ? [.. byOutcome[false].Where(it => it.IsNew).Select(it => it.Field)]
            : [];

        // Nothing follows a list by itself, so it need not be remembered until it changes something.
        var isForgotten = reconciliation.Sender == ProgrammeSender.List && applied.IsEmpty;
        return new(applied, waiting, Settled: isForgotten ? [] : [.. changedBySender.Except(waiting)]);
    }

    public static bool Applies(Reconciliation reconciliation, ProgrammeDifference difference, bool hasSignUps) =>
        reconciliation switch
        {
            _ when !difference.CanChange => false,
            { Ticked: { } ticked } => ticked.Contains(difference.Field),
            _ when !difference.IsNew => false,
            { Sender: ProgrammeSender.Program } => true,
            { Sender: ProgrammeSender.Calendar } => !hasSignUps && IsAboutDates(difference.Field),
            _ => false,
        };

    /// <summary>A part of the field cannot be applied yet. The rest may be applied and settled.</summary>
    public ReconciliationPlan WithWaiting(ProgrammeField field) => this with { Waiting = [.. Waiting.Union([field])] };

    /// <summary>Whether people are asked to ring first afterwards. Only a calendar says that.</summary>
    public bool LeavesUnconfirmed(Reconciliation reconciliation, bool wasUnconfirmed) =>
        reconciliation.Sender == ProgrammeSender.Calendar
            ? reconciliation.IsUnconfirmed || !Waiting.IsEmpty
            : wasUnconfirmed;

    public Reconciled ToResult(bool isOff) =>
        new(Applied.IsEmpty ? ReconcileResult.Unchanged : ReconcileResult.Changed, Applied, Waiting) { IsOff = isOff };

    private static bool IsAboutDates(ProgrammeField field) =>
        field is ProgrammeField.Times or ProgrammeField.Dates or ProgrammeField.State;
}
