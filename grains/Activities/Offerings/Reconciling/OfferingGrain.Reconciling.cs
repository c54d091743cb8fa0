using NetworkBackend.Agendas;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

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
        if (wanted.Dates is not { } sent)
        {
            return await ApplyWanted(command, reconciliation, wanted, cancellation);
        }

        var dates = await ChooseSendersReasons(command.By, reconciliation.Sender, sent, cancellation);
        var outcome = await ApplyWanted(command, reconciliation, wanted with { Dates = dates }, cancellation);
        var keepsReasons = dates.Select(it => it.Reason).SequenceEqual(sent.Select(it => it.Reason));
        return outcome.Select(it => it with { GeneralReason = keepsReasons ? null : PublicReasons.General });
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

        OfferingReconciler reconciler = new(Id, Committed, reconciliation, wanted, Now);
        return reconciler.CheckCaller(by) ?? reconciler.Preview(stored, await HasSignUps(cancellation));
    }

    /// <summary>Comes before the comparison, which knows a sender's own dates also by their stored reasons.</summary>
    private async Task<ImmutableArray<WeeklyException>> ChooseSendersReasons(
        Caller by,
        ProgrammeSender sender,
        ImmutableArray<WeeklyException> sent,
        CancellationToken cancellation
    )
    {
        var dates = WantedSchedule.KeepRepeatedReasons(sent, SentProgramme.Of(sender, Committed.Sent));
        var dependsOnStored = dates.Any(it => it is { Reason: not null, ReasonIsPublic: null });
        var stored = dependsOnStored ? await LoadVisibleFacts(by, cancellation) : null;
        return PublicReasons.Choose(dates, stored?.Times);
    }

    private async Task<Outcome<Reconciled>> ApplyWanted(
        Command command,
        Reconciliation reconciliation,
        WantedOffering wanted,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        OfferingReconciler reconciler = new(Id, current.State, reconciliation, wanted, Now);
        if (reconciler.CheckCaller(command.By) is { } refusal)
        {
            return refusal;
        }

        if (!Exists)
        {
            return await CreateAsWanted(command, reconciliation.Owner, reconciler, cancellation);
        }

        // A sender that repeats itself costs no query.
        return reconciler.IsRepetition
            ? await ApplyPlanWithoutFacts(command, reconciler, ReconciliationPlan.Nothing, cancellation)
            : await ChangeAsWanted(command, reconciler, cancellation);
    }

    private async Task<Outcome<Reconciled>> CreateAsWanted(
        Command command,
        OrganisationId owner,
        OfferingReconciler reconciler,
        CancellationToken cancellation
    )
    {
        var facts = reconciler.ToNewFacts();
        var refusal = facts.Refusal ?? await lookup.CheckOwnerIsActiveCentre(owner, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var created = await SaveFacts(
            command,
            new SentFacts(owner, facts.Value!, StoredFacts: null),
            (_, prepared) => reconciler.Create(command.By, prepared),
            cancellation
        );
        return created.Select(_ => new Reconciled(ReconcileResult.Created, Changed: [], Waiting: []));
    }

    private async Task<Outcome<Reconciled>> ChangeAsWanted(
        Command command,
        OfferingReconciler reconciler,
        CancellationToken cancellation
    )
    {
        var stored = (await LoadVisibleFacts(command.By, cancellation))!;
        var planned = reconciler.Plan(stored, await HasSignUps(cancellation));
        if (!planned.Succeeded)
        {
            return planned.Refusal;
        }

        var plan = planned.Value;
        var publishes = reconciler.MakesOfferingVisible(plan);
        if (publishes && await lookup.CheckOwnerIsActiveCentre(Committed.Owner, cancellation) is { } refusal)
        {
            return refusal;
        }

        if (reconciler.ToChangedFacts(stored, plan) is not { } facts)
        {
            return await ApplyPlanWithoutFacts(command, reconciler, plan, cancellation);
        }

        var changed = await SaveFacts(
            command,
            facts,
            (_, prepared) => reconciler.Decide(command.By, plan, prepared),
            cancellation
        );
        return changed.Select(_ => plan.ToResult(Committed.IsOff));
    }

    /// <summary>A plan that writes nothing does not reach the journal, which would look up its command.</summary>
    private async Task<Outcome<Reconciled>> ApplyPlanWithoutFacts(
        Command command,
        OfferingReconciler reconciler,
        ReconciliationPlan plan,
        CancellationToken cancellation
    )
    {
        var decision = reconciler.Decide(command.By, plan, prepared: null);
        if (decision is { Events.IsEmpty: true, Statements.IsEmpty: true, Refusal: null })
        {
            return plan.ToResult(Committed.IsOff);
        }

        return await Execute(
            command,
            it => it.WithHostNotice(decision),
            after => plan.ToResult(after.State.IsOff),
            cancellation
        );
    }

    private Task<bool> HasSignUps(CancellationToken cancellation) => signUps.AnyForComingDates(Id, Now, cancellation);
}
