using NetworkBackend.Agendas;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;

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
        var current = await LoadCurrent(cancellation);
        ActivityReconciler reconciler = new(Committed, reconciliation, wanted, Clock.Now());
        if (reconciler.CheckCaller(command.By) is { } refusal)
        {
            return refusal;
        }

        if (current is null)
        {
            var proposal = reconciler.ToNewActivity();
            return proposal.Succeeded
                ? await CreateAsWanted(command, reconciliation, wanted, proposal.Value, cancellation)
                : proposal.Refusal;
        }

        // A sender that repeats itself costs no query.
        var plan = reconciler.Plan();
        return
            plan.Applied.IsEmpty && reconciler.ToBookkeepingEvents(plan).IsEmpty && reconciliation.NewExternalId is null
            ? plan.ToResult(Committed.HaltState != ActivityHaltState.None)
            : await ChangeAsWanted(command, reconciliation, wanted, cancellation);
    }

    public async Task<Outcome<ProgrammeComparison>> PreviewReconciliation(
        Caller by,
        Reconciliation reconciliation,
        WantedActivity wanted,
        CancellationToken cancellation
    )
    {
        if (await LoadCurrent(cancellation) is not { } current)
        {
            return ActivityRefusals.NotFound;
        }

        ActivityReconciler reconciler = new(current.State, reconciliation, wanted, Clock.Now());
        return reconciler.CheckCaller(by) is { } refusal ? refusal : reconciler.Compare();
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
        var outcome = await RecordOrganiserCommand(command, checks, Decide, cancellation);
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
        var stored = ActivityValues.Of(Committed);
        var profile = WantedActivityFields.All.ApplyAll(stored, wanted).Profile;
        var typedReason = string.IsNullOrWhiteSpace(wanted.Reason) ? GeneralReasonIn(profile.Language) : wanted.Reason;
        var (writtenText, refusal) = NormalisedText.Normalise(typedReason);
        if (writtenText is null)
        {
            return refusal!;
        }

        var reason = StoredTextFactory.FromBody(writtenText.Text.Trim());
        var named = ActivityChange.None with { Profile = profile, Programme = wanted.Sessions };
        var (context, checks) = await LoadEditContext(command.By, named, stored.Profile, cancellation);
        var plan = ReconciliationPlan.Nothing;

        // The reason is stored only if an event names it, or no erasure would find it.
        var expected = Decide(Committed);
        var texts = expected.Events.Any(it => it is ActivityReshaped) ? [reason] : ImmutableArray<StoredText>.Empty;
        var extras = AppendExtras.None with { Texts = texts };
        var outcome = await RecordWithCommandChecks(command, checks, Decide, extras, cancellation);
        await DispatchOutboxWithBriefWait(outcome, cancellation);
        return outcome.Select(it => plan.ToResult(it.State.HaltState != ActivityHaltState.None));

        // Somebody may sign up, or staff may cancel it, while the context is loaded.
        Decision<ActivityEvent> Decide(Activity activity)
        {
            ActivityReconciler reconciler = new(activity, reconciliation, wanted, Clock.Now());
            plan = reconciler.Plan();
            return reconciler.Decide(plan, reason, context, checks).WithExternalId(reconciliation, IdText);
        }
    }

    private static string GeneralReasonIn(string language) =>
        language switch
        {
            "en" => "The organiser has changed the programme.",
            "nn" => "Arrangøren har endra programmet.",
            _ => "Arrangøren har endret programmet.",
        };
}
