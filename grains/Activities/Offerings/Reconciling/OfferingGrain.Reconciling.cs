using NetworkBackend.Agendas;
using NetworkBackend.Centres;

namespace NetworkBackend.Offerings;

/// <summary>Keeps the offering as a program, a list or a calendar has it.</summary>
internal sealed partial class OfferingGrain
{
    public async Task<Outcome<Reconciled>> Reconcile(
        Command command,
        Reconciliation reconciliation,
        WantedOffering wanted,
        CancellationToken cancellation
    )
    {
        var current = await LoadCurrent(cancellation);
        OfferingReconciler reconciler = new(Committed, reconciliation, wanted, Clock.GetUtcNow());
        if (reconciler.CheckCaller(command.By) is { } refusal)
        {
            return refusal;
        }

        return current is null
            ? await CreateAsWanted(command, reconciliation, reconciler, cancellation)
            : await ChangeAsWanted(command, reconciliation, reconciler, cancellation);
    }

    public async Task<Outcome<ProgrammeComparison>> PreviewReconciliation(
        Caller by,
        Reconciliation reconciliation,
        WantedOffering wanted,
        CancellationToken cancellation
    )
    {
        if (await LoadVisibleFacts(by, cancellation) is not { } stored)
        {
            return OfferingRefusals.NotFound;
        }

        OfferingReconciler reconciler = new(Committed, reconciliation, wanted, Clock.GetUtcNow());
        return reconciler.CheckCaller(by) ?? reconciler.Compare(stored, await HasSignUps(cancellation));
    }

    private async Task<Outcome<Reconciled>> CreateAsWanted(
        Command command,
        Reconciliation reconciliation,
        OfferingReconciler reconciler,
        CancellationToken cancellation
    )
    {
        var facts = reconciler.ToNewFacts();
        var refusal = facts.Refusal ?? await CheckOwnerIsActiveCentre(reconciliation.Owner, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var created = await ValidateAndStore(
            command,
            reconciliation.Owner,
            facts.Value!,
            (_, prepared) => reconciler.Create(command.By, prepared).WithExternalId(reconciliation, IdText),
            cancellation
        );
        return created.Select(_ => new Reconciled(ReconcileResult.Created, Changed: [], Waiting: []));
    }

    /// <remarks>A sender that repeats itself costs no query.</remarks>
    private async Task<Outcome<Reconciled>> ChangeAsWanted(
        Command command,
        Reconciliation reconciliation,
        OfferingReconciler reconciler,
        CancellationToken cancellation
    )
    {
        var changedBySender = reconciler.ChangedBySender;
        if (changedBySender.IsEmpty && reconciliation.Ticked is null or [])
        {
            return await RecordPlan(command, reconciliation, reconciler, ReconciliationPlan.Nothing, cancellation);
        }

        var stored = (await LoadVisibleFacts(command.By, cancellation))!;
        var comparison = reconciler.Compare(stored, await HasSignUps(cancellation));
        if (!comparison.Succeeded)
        {
            return comparison.Refusal;
        }

        var plan = ReconciliationPlan.Of(reconciliation, comparison.Value, changedBySender);
        plan = reconciler.ReportWithheldAddress(plan, stored);
        if (
            reconciler.MakesOfferingVisible(plan)
            && await CheckOwnerIsActiveCentre(Committed.Owner, cancellation) is { } closed
        )
        {
            return closed;
        }

        var facts = reconciler.Apply(stored, plan.Applied);
        if (facts == stored)
        {
            return await RecordPlan(command, reconciliation, reconciler, plan, cancellation);
        }

        // Null would keep the stored networks, tags and day of the last check.
        var changed = await ValidateAndStore(
            command,
            Committed.Owner,
            facts with
            {
                ShownIn = facts.ShownIn ?? [],
                Tags = facts.Tags ?? [],
                Checked = null,
            },
            (_, prepared) => reconciler.Decide(command.By, plan, prepared).WithExternalId(reconciliation, IdText),
            cancellation
        );
        return changed.Select(_ => plan.ToResult(Committed.IsOff));
    }

    /// <summary>Records a plan that changes no fact, and writes nothing if it has no event.</summary>
    private async Task<Outcome<Reconciled>> RecordPlan(
        Command command,
        Reconciliation reconciliation,
        OfferingReconciler reconciler,
        ReconciliationPlan plan,
        CancellationToken cancellation
    )
    {
        var decision = reconciler.Decide(command.By, plan, prepared: null).WithExternalId(reconciliation, IdText);
        if (decision is { Events.IsEmpty: true, Statements.IsEmpty: true, Refusal: null })
        {
            return plan.ToResult(Committed.IsOff);
        }

        var outcome = await Record(command, it => it.WithHostNotice(decision), cancellation);
        return outcome.Select(it => plan.ToResult(it.State.IsOff));
    }

    private Task<bool> HasSignUps(CancellationToken cancellation) =>
        signUps.AnyForComingDates(new OfferingId(IdText), Clock.GetUtcNow(), cancellation);

    private async Task<Refusal?> CheckOwnerIsActiveCentre(OrganisationId owner, CancellationToken cancellation)
    {
        var notCentres = await GrainFactory.CentreQueries.ListUnknownIds([owner], cancellation);
        var isClosed = notCentres.IsEmpty && await GrainFactory.IsClosed(owner, cancellation);
        return Offering.CheckOwnerIsActiveCentre(new OfferingOwnerContext(IsCentre: notCentres.IsEmpty, isClosed));
    }
}
