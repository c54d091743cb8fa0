namespace NetworkBackend.Activities;

/// <summary>Reports the changes of registrations to the organisers' webhooks.</summary>
internal sealed partial class ActivityGrain : IActivityWebhooks
{
    public Task QueueRegistrationWebhooks(CancellationToken cancellation) =>
        registrationWebhooks.CreateDeliveries(Id, Journal, cancellation);

    /// <summary>Every decision passes here, so none can change a seat unreported, or a place unmarked.</summary>
    protected override Task<Outcome<Versioned<Activity>>> AppendDecision(
        Command command,
        Func<Activity, Decision<ActivityEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    ) =>
        base.AppendDecision(
            command,
            it => RegistrationChanges.AddToDecision(Id, ErasablePlaces.MarkChanges(it, decide(it))),
            options,
            cancellation
        );
}
