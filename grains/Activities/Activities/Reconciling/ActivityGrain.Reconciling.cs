using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>Keeps the activity as a program, a list or a calendar has it.</summary>
internal sealed partial class ActivityGrain : IActivityReconciling
{
    public async Task<Outcome<Reconciled>> Reconcile(
        Command command,
        Reconciliation reconciliation,
        WantedActivity wanted,
        CancellationToken cancellation
    )
    {
        var typed = wanted.Reason ?? "";
        var reason = await ChooseReason(typed, wanted.ReasonIsPublic, cancellation);
        var outcome = await ApplyWanted(command, reconciliation, wanted with { Reason = reason }, cancellation);
        return outcome.Select(it => it with { GeneralReason = reason == typed ? null : reason });
    }

    public async Task<Refusal?> SetPrivate(Command command, bool isPrivate, CancellationToken cancellation)
    {
        var outcome = await Execute(
            command,
            it => it.SetPrivate(command.By, isPrivate, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand | CommandOptions.WaitsForOutbox
        );
        return outcome.Refusal;
    }

    public async Task<Outcome<ProgrammeComparison>> PreviewReconciliation(
        Caller by,
        Reconciliation reconciliation,
        WantedActivity wanted,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        if (!Exists)
        {
            return ActivityRefusals.NotFound;
        }

        ActivityReconciler reconciler = new(current.State, reconciliation, wanted, Clock.Now());
        return reconciler.CheckCaller(by) is { } refusal ? refusal : reconciler.Compare();
    }

    private async Task<Outcome<Reconciled>> ApplyWanted(
        Command command,
        Reconciliation reconciliation,
        WantedActivity wanted,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        ActivityReconciler reconciler = new(current.State, reconciliation, wanted, Clock.Now());
        if (reconciler.CheckCaller(command.By) is { } refusal)
        {
            return refusal;
        }

        if (!Exists)
        {
            var proposal = reconciler.ToNewActivity();
            return proposal.Succeeded
                ? await CreateAsWanted(command, reconciliation, wanted, proposal.Value, cancellation)
                : proposal.Refusal;
        }

        // A sender that repeats itself costs no query.
        return reconciler.ResultIfUnchanged() ?? await ChangeAsWanted(command, reconciliation, wanted, cancellation);
    }

    private async Task<Outcome<Reconciled>> CreateAsWanted(
        Command command,
        Reconciliation reconciliation,
        WantedActivity wanted,
        NewActivity proposal,
        CancellationToken cancellation
    )
    {
        var (context, checks) = await LoadProposalContext(command.By, proposal, cancellation);
        var outcome = await ExecuteAsOrganiser(command, Decide, cancellation, checks);
        return outcome.Select(_ => new Reconciled(ReconcileResult.Created, Changed: [], Waiting: []));

        Decision<ActivityEvent> Decide(Activity activity) =>
            new ActivityReconciler(activity, reconciliation, wanted, Clock.Now())
                .Create(command.By, proposal, context)
                .WithExternalId(reconciliation, IdText);
    }

    private async Task<Outcome<Reconciled>> ChangeAsWanted(
        Command command,
        Reconciliation reconciliation,
        WantedActivity wanted,
        CancellationToken cancellation
    )
    {
        var profile = WantedActivityFields.All.ApplyAll(ActivityValues.Of(Committed), wanted).Profile;
        var isExplained = !string.IsNullOrWhiteSpace(wanted.Reason);
        var explanation = isExplained ? wanted.Reason! : ChangeReasons.GeneralIn(profile.Language);
        var reason = ChangeReasons.Prepare(explanation);
        if (!reason.Succeeded)
        {
            return reason.Refusal;
        }

        var named = ActivityChange.None with { Profile = profile, Programme = wanted.Sessions };
        var (context, checks) = await LoadEditContext(command.By, named, cancellation);

        var currentPlan = new ActivityReconciler(Committed, reconciliation, wanted, Clock.Now()).Plan();
        DecisionWithResult<ReconciliationPlan> withPlan = new(PlanAndDecide, resultIfRepeated: currentPlan);
        var outcome = await ExecuteAsOrganiser(command, withPlan.Decide, cancellation, checks);
        return outcome.Select(it =>
            withPlan.Result.ToResult(it.State is ActivityState.Cancelled or ActivityState.Postponed)
        );

        // Somebody may sign up, or staff may cancel it, while the context is loaded.
        (Decision<ActivityEvent>, ReconciliationPlan) PlanAndDecide(Activity activity)
        {
            ActivityReconciler reconciler = new(activity, reconciliation, wanted, Clock.Now());
            var plan = reconciler.Plan();
            var decision = reconciler.Decide(plan, reason.Value, context, checks);
            return (decision.WithExternalId(reconciliation, IdText), plan);
        }
    }
}
